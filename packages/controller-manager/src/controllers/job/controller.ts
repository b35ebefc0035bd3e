// Upstream: pkg/controller/job/job_controller.go, syncJob.

import {
  controllerOf,
  ignoreErrors,
  isNotFound,
  isPodTerminal,
  type Job,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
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
import { parseIndexes } from './indexes.ts';
import { TRACKING_FINALIZER } from './new-pods.ts';
import { type JobPlan, planJob } from './plan.ts';
import { matchedAction } from './policies.ts';
import { isTracked } from './tracking.ts';

/**
 * Upstream's SyncJobBatchPeriod. Here it applies only after a failed creation: the pod may exist nevertheless, and the
 * Job's own status must not cause another attempt before the cache could show it.
 */
const STATUS_DELAY_MS = 1_000;
/** The value of spec.managedBy for this controller. */
const MANAGED_BY = 'kubernetes.io/job-controller';

const podControl = new PodControl();

export function startJobs(context: ControllerContext): void {
  const { caches, controller } = context;
  const jobs = caches.of(resources.jobs);
  const recorder = context.recorder('job-controller');
  const metrics = jobMetrics(context);
  /** The keys whose latest reconcile could not create a pod. */
  const failedToCreate = new Set<string>();
  controller.watch(
    jobs,
    ({ key }) => [key],
    (key, { object, previous }) =>
      failedToCreate.has(key) && object.metadata.generation === previous?.metadata.generation ? STATUS_DELAY_MS : 0,
  );
  controller.watch(caches.pods, (change) => {
    const keys = ownerKeys(change, 'Job', jobs, (job) => job.spec?.selector);
    const { metadata } = change.object;
    // An orphan with the tracking finalizer is released under the key of its namespace.
    const isTrackedOrphan = controllerOf(metadata) === undefined && isTracked(change.object);
    return isTrackedOrphan ? [metadata.namespace ?? '', ...keys] : keys;
  });
  context.scope.onClose(
    caches.pods.onChange(({ kind, object, previous }) => {
      const was = awaitsCount(kind === 'deleted' ? (previous ?? object) : previous);
      const is = kind !== 'deleted' && awaitsCount(object);
      if (was !== is) metrics.trackingChanged(is ? 'add' : 'delete');
    }),
  );
  controller.run([jobs, caches.pods], async (key, sync) => {
    failedToCreate.delete(key);
    const job = jobs.get(key);
    const live = job !== undefined && !isFinished(job);
    const isManaged = (job?.spec?.managedBy ?? MANAGED_BY) === MANAGED_BY;
    await releaseOrphans(sync, live || !isManaged ? job : undefined);
    if (!hasSpec<Job>(job) || !live || !isManaged) return undefined;
    return reconcile(new Workload<Job>(sync, recorder, resources.jobs, job), metrics, () => failedToCreate.add(key));
  });
}

const awaitsCount = (pod: Stored<Pod> | undefined): boolean =>
  pod !== undefined && isPodTerminal(pod) && isTracked(pod);

async function reconcile(
  workload: Workload<Job>,
  metrics: JobMetrics,
  onFailedCreate: () => void,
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
  const plan = planJob({ job, owner, pods: claimed.owned, nowMs, now: rfc3339(nowMs) });
  let result = 'error';
  try {
    await act(workload, plan, metrics, onFailedCreate);
    result = 'success';
  } finally {
    sync.logPlan([job, ...claimed.owned], plan.why);
    endSync({ action: plan.action, completion_mode: completionModeOf(job), result });
  }
  return { requeueAfterMs: plan.requeueAfterMs, waitsFor: plan.waitsFor };
}

async function act(
  workload: Workload<Job>,
  plan: JobPlan,
  metrics: JobMetrics,
  onFailedCreate: () => void,
): Promise<void> {
  await forEachConcurrently(plan.deleteCounted, (pod) => podControl.delete(workload, pod));
  await forEachConcurrently(plan.deleteUncounted, async (pod) => {
    await removeFinalizer(workload.sync, pod);
    await podControl.delete(workload, pod);
  });
  const created = await podControl.createAll(workload, plan.create);
  if (created.succeeded < created.attempted) onFailedCreate();
  const { status } = plan;
  const job = workload.object;
  const planned = status === undefined ? job : { ...job, status };
  metrics.podsCreated(planned, 'succeeded', created.succeeded);
  metrics.podsCreated(planned, 'failed', created.attempted - created.succeeded);
  if (status !== undefined) {
    const missing = plan.create.length - created.succeeded;
    await workload.writeStatus(missing === 0 ? status : { ...status, active: (status.active ?? 0) - missing });
    metrics.statusWritten(job, status);
    const count = (indexes: string | undefined): number => parseIndexes(indexes, job.spec.completions ?? 0).size;
    metrics.indexesFinished(job, 'succeeded', count(status.completedIndexes) - count(job.status?.completedIndexes));
    metrics.indexesFinished(job, 'failed', count(status.failedIndexes) - count(job.status?.failedIndexes));
  }
  workload.events(plan.events);
  await forEachConcurrently(plan.release, async (pod) => {
    await removeFinalizer(workload.sync, pod);
    const action = pod.status?.phase === 'Failed' ? matchedAction(job, pod) : undefined;
    if (action !== undefined) metrics.failureHandled(action);
  });
  throwIfFailed(created);
}

async function removeFinalizer(sync: Sync, pod: Stored<Pod>): Promise<void> {
  if (!isTracked(pod)) return;
  const patch = { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING_FINALIZER] } };
  await podControl.patch(sync, pod, 'release-finalizer', patch);
}

/**
 * Removes the tracking finalizer from pods whose Job is deleted, finished or replaced; they could never be deleted
 * otherwise.
 */
async function releaseOrphans(sync: Sync, job: Stored<Job> | undefined): Promise<void> {
  const orphans = sync.context.caches.pods
    .byIndex(BY_TRACKING_JOB, sync.key)
    .filter((pod) => job === undefined || controllerOf(pod.metadata)?.uid !== job.metadata.uid);
  if (orphans.length === 0) return;
  // The Job cache may lag behind the pod cache, so confirm with the API server.
  if (job === undefined && sync.key.includes('/')) {
    const live = await sync.get(resources.jobs, sync.key).catch(ignoreErrors(isNotFound));
    if (live !== undefined && !isFinished(live)) return;
  }
  await forEachConcurrently(orphans, (pod) => removeFinalizer(sync, pod));
  sync.logPlan(orphans, 'the Job of these pods is deleted or finished');
}
