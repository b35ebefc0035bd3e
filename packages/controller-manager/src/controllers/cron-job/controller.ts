// Upstream: pkg/controller/cronjob/cronjob_controllerv2.go, syncCronJob.

import {
  type CronJob,
  controllerOf,
  ignoreErrors,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  type Job,
  objectKey,
  resources,
  type Stored,
  statusErrorOf,
} from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { exponentialBuckets, logDifference } from '@wherry/daemon';
import { messageOf, rfc3339 } from '@wherry/formats';
import { type Workload, workloadReconciler } from '../../clients/workload.ts';
import { BY_ACTIVE_JOB, BY_CONTROLLER } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { controllerKey } from '../../runtime/owner-keys.ts';
import { type CronJobPlan, delayAfterChangeMs, planCronJob, TOO_MANY_MISSED, withActive } from './plan.ts';
import { NEXT_TIME, STARTING_DEADLINE } from './waits.ts';

/** @param skewMs from when the run was due to its Job's creationTimestamp */
type OnCreated = (skewMs: number) => void;

export function startCronJobs(context: ControllerContext): void {
  const { caches, controller } = context;
  const cronJobs = caches.of(resources.cronjobs);
  const jobs = caches.of(resources.jobs);
  const skew = context.metrics.histogram(
    'cronjob_controller_job_creation_skew_duration_seconds',
    'Time from when a run was due to the creation of its Job',
    exponentialBuckets(1, 2, 10),
  );
  const onCreated: OnCreated = (skewMs) => skew.observe(skewMs / 1000);
  const recorder = context.recorder('cronjob-controller');
  const reconciler = workloadReconciler(resources.cronjobs, recorder, (workload) => reconcile(workload, onCreated));
  controller.watch(
    cronJobs,
    ({ key }) => [key],
    (_, { object, previous }) => delayAfterChangeMs(object, previous, context.clock.now()),
  );
  controller.watch(jobs, ({ object }) => [
    controllerKey(object, 'CronJob'),
    ...cronJobs.byIndex(BY_ACTIVE_JOB, object.metadata.uid).map(objectKey),
  ]);
  controller.run([cronJobs, jobs], reconciler);
}

async function reconcile(workload: Workload<CronJob>, onCreated: OnCreated): Promise<Outcome> {
  const { sync, object: cronJob, owner } = workload;
  const { caches, clock } = sync.context;
  const cache = caches.of(resources.jobs);
  const jobs = cache.byIndex(BY_CONTROLLER, owner.uid);
  const listed = (cronJob.status?.active ?? []).flatMap(({ name }) => cache.get(`${owner.namespace}/${name}`) ?? []);
  const plan = planCronJob({ cronJob, owner, jobs, listed, nowMs: clock.now(), rfc3339 });
  workload.events(plan.events);
  if (plan.events.includes(TOO_MANY_MISSED)) {
    sync.controller.logger.info({ cronjob: sync.key }, 'too many missed times');
  }
  const { schedule = '', startingDeadlineSeconds } = cronJob.spec ?? {};
  if (plan.create !== undefined && schedule.includes('@every') && startingDeadlineSeconds !== undefined) {
    logDifference(sync.controller.logger, STARTING_DEADLINE, { controller: 'cronjob-controller', key: sync.key });
  }
  await act(workload, plan, onCreated).finally(() => sync.logPlan([cronJob, ...jobs], plan.why));
  return { requeueAfterMs: plan.requeueAfterMs, waitsFor: NEXT_TIME };
}

const isRefusal = (error: unknown): boolean => statusErrorOf(error) !== undefined;

async function act(workload: Workload<CronJob>, plan: CronJobPlan, onCreated: OnCreated): Promise<void> {
  // A finished Job that cannot be deleted has its event, and must not hold up the next run.
  for (const job of plan.deleteFinished) {
    await deleteJob(workload, job).catch(ignoreErrors(isRefusal));
  }
  for (const job of plan.replace) {
    await deleteJob(workload, job);
  }
  let { status } = plan;
  const { scheduledMs } = plan;
  if (plan.create !== undefined && scheduledMs !== undefined) {
    const created = await createJob(workload, plan.create, (createdMs) => onCreated(createdMs - scheduledMs));
    if (created === undefined) {
      return;
    }
    status = withActive(status ?? {}, created, plan.replace, rfc3339(scheduledMs));
  }
  if (status !== undefined) {
    await workload.writeStatus(status);
  }
}

/** A Job's name contains its scheduled time, so one run cannot be created twice. */
async function createJob(
  workload: Workload,
  job: Job,
  onCreated: (createdMs: number) => void,
): Promise<Stored<Job> | undefined> {
  try {
    const created = await workload.sync.create(resources.jobs, job);
    onCreated(Date.parse(created.metadata.creationTimestamp));
    workload.event('Normal', 'SuccessfulCreate', `Created job ${created.metadata.name}`);
    return created;
  } catch (error) {
    if (isNamespaceTerminating(error)) {
      return undefined;
    }
    if (isAlreadyExists(error)) {
      const { sync, owner } = workload;
      const found = await sync.get(resources.jobs, objectKey(job));
      // Upstream reads the Job without its namespace. That fails, so the run is tried again with a back-off.
      if (controllerOf(found.metadata)?.uid !== owner.uid) {
        throw new Error('an empty namespace may not be set when a resource name is provided');
      }
      sync.controller.logger.info({ cronjob: sync.key, job: objectKey(job) }, 'Job already exists');
      return found;
    }
    workload.event('Warning', 'FailedCreate', `Error creating job: ${messageOf(error)}`);
    throw error;
  }
}

async function deleteJob(workload: Workload, job: Stored<Job>): Promise<void> {
  try {
    await workload.sync.delete(resources.jobs, job, { propagationPolicy: 'Background' });
    workload.event('Normal', 'SuccessfulDelete', `Deleted job ${job.metadata.name}`);
  } catch (error) {
    if (isNotFound(error)) {
      return;
    }
    workload.event('Warning', 'FailedDelete', `Deleted job: ${messageOf(error)}`);
    throw error;
  }
}
