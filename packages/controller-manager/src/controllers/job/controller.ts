// Upstream: pkg/controller/job/job_controller.go, syncJob.

import {
  controllerOf,
  ignoreErrors,
  isNotFound,
  isPodTerminal,
  type Job,
  type JobStatus,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { getOrInsert, rfc3339 } from '@wherry/formats';
import { PodControl } from '../../clients/pod-control.ts';
import { hasSpec, Workload } from '../../clients/workload.ts';
import { completionModeOf, type JobMetrics, jobMetrics } from '../../metrics/jobs.ts';
import { claim } from '../../pods/ownership.ts';
import { forEachConcurrently, throwIfFailed } from '../../runtime/batches.ts';
import { BY_CONTROLLER, BY_TRACKING_JOB } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import type { Sync } from '../../runtime/sync.ts';
import { isFinished } from '../../status/job.ts';
import type { Failure } from './failures.ts';
import { parseIndexes } from './indexes.ts';
import { TRACKING_FINALIZER } from './new-pods.ts';
import { type JobPlan, planJob } from './plan.ts';
import { matchedAction } from './policies.ts';
import { isTracked } from './tracking.ts';
import { SYNC_BATCH } from './waits.ts';

/** The value of spec.managedBy for this controller. */
const MANAGED_BY = 'kubernetes.io/job-controller';

/** What the controller keeps of a Job until it has finished. */
interface JobMemory {
  readonly uid: string;
  failures: readonly Failure[];
  /**
   * The latest reconcile could not create a pod. The pod may exist nevertheless, so the Job's own status causes another
   * attempt only after the whole batch period, in which the cache can show it.
   */
  hasFailedToCreate: boolean;
}

const podControl = new PodControl();

export function startJobs(context: ControllerContext): void {
  const { caches, controller } = context;
  const jobs = caches.of(resources.jobs);
  const recorder = context.recorder('job-controller');
  const metrics = jobMetrics(context);
  const batch = { ...SYNC_BATCH, ms: context.lengthOf(SYNC_BATCH) };
  const memories = new Map<string, JobMemory>();
  const isLive = (job: Stored<Job> | undefined) => job !== undefined && !isFinished(job);
  controller.watch(
    jobs,
    ({ key }) => [key],
    (key, { kind, object, previous }) => {
      const isSpecKnown = kind === 'updated' && object.metadata.generation === previous?.metadata.generation;
      if (!isSpecKnown || !isLive(object)) {
        return 0;
      }
      return memories.get(key)?.hasFailedToCreate === true ? SYNC_BATCH : batch;
    },
  );
  controller.watch(
    caches.pods,
    (change) => {
      const keys = ownerKeys(change, 'Job', jobs, (job) => job.spec?.selector);
      const { metadata } = change.object;
      // An orphan with the tracking finalizer is released under the key of its namespace.
      const isTrackedOrphan = controllerOf(metadata) === undefined && isTracked(change.object);
      return isTrackedOrphan ? [metadata.namespace ?? '', ...keys] : keys;
    },
    (key) => (isLive(jobs.get(key)) ? batch : 0),
  );
  context.scope.onClose(
    caches.pods.onChange(({ kind, object, previous }) => {
      const was = awaitsCount(kind === 'deleted' ? (previous ?? object) : previous);
      const is = kind !== 'deleted' && awaitsCount(object);
      if (was !== is) {
        metrics.trackingChanged(is ? 'add' : 'delete');
      }
    }),
  );
  controller.run([jobs, caches.pods], async (key, sync) => {
    const job = jobs.get(key);
    const live = isLive(job);
    const isManaged = (job?.spec?.managedBy ?? MANAGED_BY) === MANAGED_BY;
    if (!live || memories.get(key)?.uid !== job?.metadata.uid) {
      memories.delete(key);
    }
    await releaseOrphans(sync, live || !isManaged ? job : undefined);
    if (!hasSpec<Job>(job) || !live || !isManaged) {
      return undefined;
    }
    const memory = getOrInsert(memories, key, () => ({
      uid: job.metadata.uid,
      failures: [],
      hasFailedToCreate: false,
    }));
    memory.hasFailedToCreate = false;
    return reconcile(new Workload<Job>(sync, recorder, resources.jobs, job), metrics, memory);
  });
}

const awaitsCount = (pod: Stored<Pod> | undefined): boolean =>
  pod !== undefined && isPodTerminal(pod) && isTracked(pod);

async function reconcile(
  workload: Workload<Job>,
  metrics: JobMetrics,
  memory: JobMemory,
): Promise<Outcome | undefined> {
  const { sync, object: job, owner } = workload;
  const { caches, clock } = sync.context;
  const { completionMode, selector } = job.spec;
  if (!['NonIndexed', 'Indexed', undefined].includes(completionMode)) {
    workload.event('Warning', 'UnknownCompletionMode', 'Skipped Job sync because completion mode is unknown');
    return undefined;
  }
  const candidates =
    selector === undefined ? caches.pods.byIndex(BY_CONTROLLER, owner.uid) : workload.candidates(resources.pods);
  const claimed = claim(owner, selector ?? {}, candidates);
  if (claimed.adopt.length + claimed.release.length > 0) {
    await podControl.adoptAndRelease(workload, claimed, [TRACKING_FINALIZER]);
    return workload.requeueAfterAdoption(claimed);
  }
  const endSync = metrics.startSync();
  const nowMs = clock.now();
  const plan = planJob({ job, owner, pods: claimed.owned, failures: memory.failures, nowMs, now: rfc3339(nowMs) });
  memory.failures = plan.failures;
  let result = 'error';
  try {
    await act(workload, plan, metrics, memory);
    result = 'success';
  } finally {
    sync.logPlan([job, ...claimed.owned], plan.why);
    endSync({ action: plan.action, completion_mode: completionModeOf(job), result });
  }
  return { requeueAfterMs: plan.requeueAfterMs, waitsFor: plan.waitsFor };
}

async function act(workload: Workload<Job>, plan: JobPlan, metrics: JobMetrics, memory: JobMemory): Promise<void> {
  const { sync } = workload;
  await podControl.forEach(sync, plan.deleteCounted, (pod) => podControl.delete(workload, pod));
  await podControl.forEach(sync, plan.deleteUncounted, async (pod) => {
    await removeFinalizer(sync, pod);
    await podControl.delete(workload, pod);
  });
  const created = await podControl.createAll(workload, plan.create);
  memory.hasFailedToCreate = created.succeeded < created.attempted;
  let job: Stored<Job> = workload.object;
  const planned = plan.status === undefined ? job : { ...job, status: plan.status };
  metrics.podsCreated(planned, 'succeeded', created.succeeded);
  metrics.podsCreated(planned, 'failed', created.attempted - created.succeeded);
  const missing = plan.create.length - created.succeeded;
  const asCreated = (status: JobStatus) =>
    missing === 0 ? status : { ...status, active: (status.active ?? 0) - missing };
  if (plan.status !== undefined) {
    job = await writeStatus(sync, job, asCreated(plan.status), metrics);
  }
  workload.events(plan.events);

  let released = 0;
  await podControl.forEach(sync, plan.release, async (pod) => {
    if (await removeFinalizer(sync, pod)) {
      released++;
    }
    const action = pod.status?.phase === 'Failed' ? matchedAction(job, pod) : undefined;
    if (action !== undefined) {
      metrics.failureHandled(action);
    }
  });
  // A pod that could not be patched is counted when the cache shows what became of it.
  if (plan.counted !== undefined && released === plan.release.length) {
    await writeStatus(sync, job, asCreated(plan.counted.status), metrics);
    workload.events(plan.counted.events);
  }
  throwIfFailed(created);
}

async function writeStatus(sync: Sync, job: Stored<Job>, status: JobStatus, metrics: JobMetrics): Promise<Stored<Job>> {
  const written = await sync.updateStatus(resources.jobs, { ...job, status });
  metrics.statusWritten(job, status);
  const count = (indexes: string | undefined): number => parseIndexes(indexes, job.spec?.completions ?? 0).size;
  metrics.indexesFinished(job, 'succeeded', count(status.completedIndexes) - count(job.status?.completedIndexes));
  metrics.indexesFinished(job, 'failed', count(status.failedIndexes) - count(job.status?.failedIndexes));
  return written;
}

/** @returns false if the pod is gone */
async function removeFinalizer(sync: Sync, pod: Stored<Pod>): Promise<boolean> {
  if (!isTracked(pod)) {
    return true;
  }
  const patch = { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING_FINALIZER] } };
  return podControl.patch(sync, pod, 'release-finalizer', patch);
}

/**
 * Removes the tracking finalizer from pods whose Job is deleted, finished or replaced; they could never be deleted
 * otherwise.
 */
async function releaseOrphans(sync: Sync, job: Stored<Job> | undefined): Promise<void> {
  const orphans = sync.context.caches.pods
    .byIndex(BY_TRACKING_JOB, sync.key)
    .filter((pod) => job === undefined || controllerOf(pod.metadata)?.uid !== job.metadata.uid);
  if (orphans.length === 0) {
    return;
  }
  // The Job cache may lag behind the pod cache, so confirm with the API server.
  if (job === undefined && sync.key.includes('/')) {
    const live = await sync.get(resources.jobs, sync.key).catch(ignoreErrors(isNotFound));
    if (live !== undefined && !isFinished(live)) {
      return;
    }
  }
  await forEachConcurrently(orphans, (pod) => removeFinalizer(sync, pod));
  sync.logPlan(orphans, 'the Job of these pods is deleted or finished');
}
