// Upstream: pkg/controller/job/job_controller.go, syncJob.

import type { Stored } from '@wherry/api';
import {
  controllerOf,
  isNamespaceTerminating,
  isNotFound,
  type Job,
  type JobStatus,
  type Pod,
  resources,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import { confirmCanAdopt } from '../../clients/adoption.ts';
import { PodControl, type SyncContext } from '../../clients/pod-control.ts';
import { claim, ownerOf } from '../../pods/ownership.ts';
import { forEachConcurrently, slowStart } from '../../runtime/batches.ts';
import { BY_CONTROLLER, BY_TRACKING_JOB, ORPHANS } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { ownerKeys } from '../../runtime/owner-keys.ts';
import { TRACKING_FINALIZER } from './new-pods.ts';
import { isFinished, type JobPlan, planJob } from './plan.ts';
import { isTracked } from './tracking.ts';

/** Back-off after a failed reconcile, as upstream. */
const BACKOFF = { baseMs: 1_000, maxMs: 60_000 };
/** The value of spec.managedBy for this controller. */
const MANAGED_BY = 'kubernetes.io/job-controller';

export function startJobs(context: ControllerContext): void {
  new JobReconciler(context).start();
}

class JobReconciler {
  readonly #context: ControllerContext;
  readonly #jobs: Informer<Stored<Job>>;
  readonly #pods: Informer<Stored<Pod>>;
  readonly #controller: Controller;
  readonly #podControl: PodControl;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#jobs = context.caches.of(resources.jobs);
    this.#pods = context.caches.pods;
    this.#controller = new Controller(context, 'job-controller', BACKOFF);
    this.#recorder = context.recorder('job-controller');
    this.#podControl = new PodControl(context, this.#controller, this.#recorder);
  }

  start(): void {
    this.#controller.watchPrimary(this.#jobs);
    this.#controller.watch(this.#pods, (change) => {
      const keys = ownerKeys(change, 'Job', this.#jobs, (job) => job.spec?.selector);
      const { metadata } = change.object;
      // An orphan with the tracking finalizer is released under the key of its namespace.
      const isTrackedOrphan = controllerOf(metadata) === undefined && isTracked(change.object);
      return isTrackedOrphan ? [metadata.namespace ?? '', ...keys] : keys;
    });
    const caches = [this.#jobs, this.#pods];
    this.#controller.run(this.#context.options.concurrent.job, caches, (key, signal) => this.#reconcile(key, signal));
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const job = this.#jobs.get(key);
    const live = job !== undefined && !isFinished(job);
    const isManaged = (job?.spec?.managedBy ?? MANAGED_BY) === MANAGED_BY;
    await this.#releaseOrphans(key, live || !isManaged ? job : undefined, signal);
    if (job?.spec === undefined || !live || !isManaged) return undefined;
    const regarding = referenceTo('batch/v1', 'Job', job);
    if (!['NonIndexed', 'Indexed', undefined].includes(job.spec.completionMode)) {
      const message = 'Skipped Job sync because completion mode is unknown';
      this.#recorder.event(regarding, 'Warning', 'UnknownCompletionMode', message);
      return undefined;
    }
    const owner = ownerOf('batch/v1', 'Job', job);
    const sync: SyncContext = { key, regarding, signal, done: [] };
    const claimed = claim(owner, job.spec.selector ?? {}, [
      ...this.#pods.byIndex(BY_CONTROLLER, owner.uid),
      ...(job.spec.selector === undefined ? [] : this.#pods.byIndex(ORPHANS, owner.namespace)),
    ]);
    if (claimed.adopt.length + claimed.release.length > 0) {
      if (claimed.adopt.length > 0) await confirmCanAdopt(this.#context.client, resources.jobs, owner, signal);
      await forEachConcurrently(claimed.adopt, (pod) => this.#podControl.adopt(sync, owner, pod, [TRACKING_FINALIZER]));
      await forEachConcurrently(claimed.release, (pod) =>
        this.#podControl.release(sync, owner.uid, pod, [TRACKING_FINALIZER]),
      );
      this.#controller.logPlan(
        key,
        [job, ...claimed.adopt, ...claimed.release],
        'adopting or releasing objects to match the selector',
        sync.done,
      );
      this.#controller.queue.add(key);
      return undefined;
    }
    const nowMs = this.#context.clock.now();
    const plan = planJob({ job, owner, pods: claimed.owned, nowMs, now: rfc3339(nowMs) });
    try {
      await this.#act(sync, job, plan);
    } finally {
      this.#controller.logPlan(key, [job, ...claimed.owned], plan.why, sync.done);
    }
    return plan.requeueAfterMs === undefined ? undefined : { requeueAfterMs: plan.requeueAfterMs };
  }

  async #act(sync: SyncContext, job: Stored<Job>, plan: JobPlan): Promise<void> {
    await forEachConcurrently(plan.deleteCounted, (pod) => this.#podControl.delete(sync, pod));
    await forEachConcurrently(plan.deleteUncounted, async (pod) => {
      await this.#removeFinalizer(sync, pod);
      await this.#podControl.delete(sync, pod);
    });
    const created = await slowStart(plan.create.length, async (index) => {
      const pod = plan.create[index];
      if (pod !== undefined) await this.#podControl.create(sync, pod);
    });
    if (plan.status !== undefined) {
      const missing = plan.create.length - created.succeeded;
      const status = missing === 0 ? plan.status : { ...plan.status, active: (plan.status.active ?? 0) - missing };
      await this.#writeStatus(sync, job, status);
    }
    for (const event of plan.events) this.#recorder.event(sync.regarding, event.type, event.reason, event.message);
    await forEachConcurrently(plan.release, (pod) => this.#removeFinalizer(sync, pod));
    if (created.failed && !isNamespaceTerminating(created.failure)) throw created.failure;
  }

  async #writeStatus(sync: SyncContext, job: Stored<Job>, status: JobStatus): Promise<void> {
    const options = { subresource: 'status', signal: sync.signal };
    const written = await this.#context.client.update(resources.jobs, { ...job, status }, options);
    const resourceVersion = written.metadata.resourceVersion;
    this.#controller.ownWrites.wrote(sync.key, this.#jobs, resourceVersion);
    sync.done.push({ verb: 'update-status', key: `jobs/${sync.key}`, resourceVersion });
  }

  async #removeFinalizer(sync: SyncContext, pod: Stored<Pod>): Promise<void> {
    if (!isTracked(pod)) return;
    const patch = { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING_FINALIZER] } };
    await this.#podControl.patch(sync, pod, 'release-finalizer', patch);
  }

  /**
   * Removes the tracking finalizer from pods whose Job is deleted, finished or replaced; they could never be deleted
   * otherwise.
   */
  async #releaseOrphans(key: string, job: Stored<Job> | undefined, signal: AbortSignal): Promise<void> {
    const uid = job?.metadata.uid;
    const orphans = this.#pods
      .byIndex(BY_TRACKING_JOB, key)
      .filter((pod) => uid === undefined || controllerOf(pod.metadata)?.uid !== uid);
    if (orphans.length === 0) return;
    // The Job cache may lag behind the pod cache, so confirm with the API server.
    if (job === undefined && key.includes('/') && !(await this.#isGoneOrFinished(key, signal))) return;
    const sync: SyncContext = { key, regarding: { kind: 'Job', name: key }, signal, done: [] };
    await forEachConcurrently(orphans, (pod) => this.#removeFinalizer(sync, pod));
    this.#controller.logPlan(key, orphans, 'the Job of these pods is deleted or finished', sync.done);
  }

  async #isGoneOrFinished(key: string, signal: AbortSignal): Promise<boolean> {
    const [namespace = '', name = ''] = key.split('/');
    try {
      return isFinished(await this.#context.client.get(resources.jobs, name, { namespace, signal }));
    } catch (error) {
      if (isNotFound(error)) return true;
      throw error;
    }
  }
}
