// Upstream: pkg/controller/cronjob/cronjob_controllerv2.go, syncCronJob.

import type { Stored } from '@wherry/api';
import {
  type CronJob,
  type CronJobStatus,
  controllerOf,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  type Job,
  objectKey,
  resources,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import type { SyncContext } from '../../clients/pod-control.ts';
import { ownerOf } from '../../pods/ownership.ts';
import { BY_CONTROLLER } from '../../runtime/caches.ts';
import { type ControllerContext, errorMessage, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { type CronJobPlan, planCronJob, withActive } from './plan.ts';

export function startCronJobs(context: ControllerContext): void {
  new CronJobReconciler(context).start();
}

class CronJobReconciler {
  readonly #context: ControllerContext;
  readonly #cronJobs: Informer<Stored<CronJob>>;
  readonly #jobs: Informer<Stored<Job>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#cronJobs = context.caches.of(resources.cronjobs);
    this.#jobs = context.caches.of(resources.jobs);
    this.#controller = new Controller(context, 'cronjob-controller');
    this.#recorder = context.recorder('cronjob-controller');
  }

  start(): void {
    this.#controller.watchPrimary(this.#cronJobs);
    this.#controller.watch(this.#jobs, ({ object }) => {
      const owner = controllerOf(object.metadata);
      return owner?.kind === 'CronJob' ? [`${object.metadata.namespace ?? ''}/${owner.name}`] : [];
    });
    const needed = [this.#cronJobs, this.#jobs];
    this.#controller.run(this.#context.options.concurrent.cronJob, needed, (key, signal) =>
      this.#reconcile(key, signal),
    );
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const cronJob = this.#cronJobs.get(key);
    if (cronJob?.spec === undefined) {
      this.#controller.ownWrites.forget(key);
      return undefined;
    }
    const owner = ownerOf('batch/v1', 'CronJob', cronJob);
    const jobs = this.#jobs.byIndex(BY_CONTROLLER, owner.uid);
    const plan = planCronJob({ cronJob, owner, jobs, nowMs: this.#context.clock.now(), rfc3339 });
    const sync: SyncContext = { key, regarding: referenceTo('batch/v1', 'CronJob', cronJob), signal, done: [] };
    for (const { type, reason, message } of plan.events) this.#recorder.event(sync.regarding, type, reason, message);
    try {
      await this.#act(sync, cronJob, plan);
    } finally {
      this.#controller.logPlan(key, [cronJob, ...jobs], plan.why, sync.done);
    }
    return plan.requeueAfterMs === undefined ? undefined : { requeueAfterMs: plan.requeueAfterMs };
  }

  async #act(sync: SyncContext, cronJob: Stored<CronJob>, plan: CronJobPlan): Promise<void> {
    for (const job of plan.deleteFinished) await this.#delete(sync, job);
    for (const job of plan.replace) await this.#delete(sync, job);
    let { status } = plan;
    if (plan.create !== undefined && plan.scheduledMs !== undefined) {
      const created = await this.#create(sync, plan.create);
      if (created === undefined) return;
      status = withActive(status ?? {}, created, plan.replace, rfc3339(plan.scheduledMs));
    }
    if (status !== undefined) await this.#writeStatus(sync, cronJob, status);
  }

  /** A Job's name contains its scheduled time, so one run cannot be created twice. */
  async #create(sync: SyncContext, job: Job): Promise<Stored<Job> | undefined> {
    const { client } = this.#context;
    const { name = '', namespace = '' } = job.metadata ?? {};
    try {
      const created = await client.create(resources.jobs, job, { signal: sync.signal });
      const { resourceVersion } = created.metadata;
      this.#controller.ownWrites.wrote(sync.key, this.#jobs, resourceVersion);
      sync.done.push({ verb: 'create', key: `jobs/${objectKey(created)}`, resourceVersion });
      this.#recorder.event(sync.regarding, 'Normal', 'SuccessfulCreate', `Created job ${name}`);
      return created;
    } catch (error) {
      if (isNamespaceTerminating(error)) return undefined;
      if (isAlreadyExists(error)) {
        const found = await client.get(resources.jobs, name, { namespace, signal: sync.signal });
        return controllerOf(found.metadata)?.uid === controllerOf(job.metadata)?.uid ? found : undefined;
      }
      this.#recorder.event(sync.regarding, 'Warning', 'FailedCreate', `Error creating job: ${errorMessage(error)}`);
      throw error;
    }
  }

  async #delete(sync: SyncContext, job: Stored<Job>): Promise<void> {
    const { name, namespace = '', uid } = job.metadata;
    try {
      const options = {
        namespace,
        propagationPolicy: 'Background',
        preconditions: { uid },
        signal: sync.signal,
      } as const;
      await this.#context.client.delete(resources.jobs, name, options);
    } catch (error) {
      if (isNotFound(error)) return;
      this.#recorder.event(sync.regarding, 'Warning', 'FailedDelete', `Deleted job: ${errorMessage(error)}`);
      throw error;
    }
    this.#controller.ownWrites.deleted(sync.key, this.#jobs, objectKey(job), uid);
    sync.done.push({ verb: 'delete', key: `jobs/${objectKey(job)}` });
    this.#recorder.event(sync.regarding, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
  }

  async #writeStatus(sync: SyncContext, cronJob: Stored<CronJob>, status: CronJobStatus): Promise<void> {
    const options = { subresource: 'status', signal: sync.signal };
    const written = await this.#context.client.update(resources.cronjobs, { ...cronJob, status }, options);
    const { resourceVersion } = written.metadata;
    this.#controller.ownWrites.wrote(sync.key, this.#cronJobs, resourceVersion);
    sync.done.push({ verb: 'update-status', key: `cronjobs/${sync.key}`, resourceVersion });
  }
}
