// What the controllers of Jobs and CronJobs must do.
import {
  type CronJob,
  getCondition,
  isBeingDeleted,
  isConditionTrue,
  isPodActive,
  isPodReady,
  isPodTerminal,
  type Job,
  resources,
} from '@wherry/api';
import { backoffMs, hasSucceeded, isDecided, isPastDeadline, isTracked, reasonsToEnd, tally } from '../history/jobs.ts';
import { hasFinished, ownedBy } from '../history/objects.ts';
import {
  type DueAction,
  dueAction,
  type Moment,
  mayCreatePods,
  PROMPTLY_MS,
  podsOf,
  statusDueActions,
} from './due-action.ts';

/** The longest wait before the Job controller repeats a write that failed. */
const JOB_RETRY_MS_MAX = 60_000;
/** After a lost answer or a change of leader, an index may run twice. */
const REPEATS_MAX = 10;

export function* jobDueActions(job: Job, moment: Moment): Generator<DueAction> {
  const author = 'job-controller';
  const { suspend, parallelism = 1, completions, ttlSecondsAfterFinished, managedBy } = job.spec ?? {};
  if (managedBy !== undefined) {
    return;
  }
  const pods = podsOf(job, moment);
  // A failed pod keeps its finalizer until the next pod of its index has taken over its count.
  const keepsFailed = job.spec?.backoffLimitPerIndex !== undefined && !isDecided(job);
  for (const pod of pods.filter(isTracked).filter(keepsFailed ? hasSucceeded : isPodTerminal)) {
    yield dueAction(author, pod, 'has ended, and its Job has not counted it');
  }

  // As upstream, a clock that is behind lengthens the timer of a TTL or a back-off, and its correction does not shorten it.
  const areTimersRight = !moment.hadClockFault;
  if (hasFinished(job)) {
    if (areTimersRight && ttlSecondsAfterFinished !== undefined && ttlSecondsAfterFinished <= 60) {
      yield dueAction(
        'ttl-after-finished-controller',
        job,
        'outlives its TTL',
        PROMPTLY_MS + 1000 * ttlSecondsAfterFinished,
      );
    }
    return;
  }

  const active = pods.filter(isPodActive).length;
  // A status with a completion time before the start time is refused as a whole.
  const startsLater = Date.parse(job.status?.startTime ?? '') > moment.nowMs;
  if (!startsLater && !isDecided(job)) {
    const ready = pods.filter(isPodActive).filter(isPodReady).length;
    yield* statusDueActions(author, job, { active, ready });
    const [reason] = reasonsToEnd(job, pods);
    if (reason !== undefined) {
      yield dueAction(author, job, `has not ended with ${reason}`);
    }
    if (areTimersRight && isPastDeadline(job, moment.nowMs)) {
      yield dueAction(author, job, 'runs beyond its deadline');
    }
  }
  if (isDecided(job) && active > 0) {
    yield dueAction(author, job, 'has ended, and has active pods');
  }
  if (suspend === true) {
    if (active > 0) {
      yield dueAction(author, job, 'is suspended, and has active pods');
    }
    return;
  }

  // A Job that repeats its work without end always has a new due action, and so would never be late with one.
  const repeats = pods.filter(hasSucceeded).length - Number(completions);
  if (repeats > REPEATS_MAX && !isDecided(job)) {
    yield dueAction(author, job, 'runs on after more successes than it needs');
  }

  if (pods.some(isBeingDeleted) || !mayCreatePods(job, moment) || parallelism === 0) {
    return;
  }
  const { succeeded, failed: counted } = tally(job, pods);
  // A failure that the podFailurePolicy ignores causes a back-off too.
  const failed = Math.max(counted, pods.filter(({ status }) => status?.phase === 'Failed').length);
  // The controller remembers such a failure when its pod is gone, and then no object shows it.
  const ignoresFailures = job.spec?.podFailurePolicy?.rules.some(({ action }) => action === 'Ignore') === true;
  const failuresMax = ignoresFailures ? Number.POSITIVE_INFINITY : failed;
  const left = completions === undefined && succeeded === 0 ? parallelism : (completions ?? 0) - succeeded;
  const wanted = Math.max(1, Math.min(parallelism, left));
  if (active < wanted && (failed === 0 || (active === 0 && areTimersRight))) {
    yield dueAction(
      author,
      job,
      `has not finished, and has ${active} active pods after ${succeeded + failed} that ended`,
      PROMPTLY_MS + backoffMs(failuresMax) + completionDelayMs(job),
    );
  }
  // Once a Job without completions has a success, its other pods run to their end.
  if (active > parallelism && (completions !== undefined || succeeded === 0)) {
    yield dueAction(author, job, `has ${active} active pods, not ${parallelism}`);
  }
}

/**
 * A controller whose clock was ahead has given the Job a start time in the future. As upstream, the API server refuses
 * an earlier completion time, so the Job completes only with the first retry after that time.
 */
function completionDelayMs({ status }: Job): number {
  const succeededAt = getCondition(status?.conditions, 'SuccessCriteriaMet')?.lastTransitionTime;
  const aheadMs = Date.parse(status?.startTime ?? '') - Date.parse(succeededAt ?? '');
  return aheadMs > 0 ? aheadMs + JOB_RETRY_MS_MAX : 0;
}

export function* cronJobDueActions(cronJob: CronJob, moment: Moment): Generator<DueAction> {
  const author = 'cronjob-controller';
  const {
    schedule,
    suspend,
    concurrencyPolicy,
    startingDeadlineSeconds,
    successfulJobsHistoryLimit = 3,
    failedJobsHistoryLimit = 1,
  } = cronJob.spec ?? {};
  const jobs = ownedBy(cronJob, moment.list(resources.jobs)).filter((job) => !isBeingDeleted(job));
  for (const { uid, name } of cronJob.status?.active ?? []) {
    const job = moment.list(resources.jobs).find(({ metadata }) => metadata?.uid === uid);
    if (job === undefined || hasFinished(job)) {
      yield dueAction(author, cronJob, `lists ${name} as active, which has ended`);
    }
  }

  // Other schedules would need the parser of the controller that is being checked.
  if (schedule !== '* * * * *' || suspend === true) {
    return;
  }
  const successes = jobs.filter(({ status }) => status?.completionTime !== undefined).length;
  // As upstream, a deletion that was refused is not tried again before the next run.
  if (successes > successfulJobsHistoryLimit) {
    yield dueAction(
      author,
      cronJob,
      `keeps more than ${successfulJobsHistoryLimit} successful Jobs`,
      PROMPTLY_MS + 60_000,
    );
  }
  if (jobs.filter(({ status }) => isConditionTrue(status?.conditions, 'Failed')).length > failedJobsHistoryLimit) {
    yield dueAction(author, cronJob, `keeps more than ${failedJobsHistoryLimit} failed Jobs`, PROMPTLY_MS + 60_000);
  }

  if (moment.nowMs % 60_000 >= 1000 * Number(startingDeadlineSeconds)) {
    return;
  }
  if (concurrencyPolicy === 'Forbid' && !jobs.every(hasFinished)) {
    return;
  }
  const last = cronJob.status?.lastScheduleTime ?? cronJob.metadata?.creationTimestamp ?? '';
  const dueMs = moment.nowMs - (moment.nowMs % 60_000);
  if (Date.parse(last) < dueMs) {
    yield dueAction(author, cronJob, `has made no Job since ${last}`);
  }
}
