import type { CronJob, CronJobStatus, Job, ObjectReference, Stored } from '@wherry/api';
import { byBytes, parseApiTime, parseSchedule, type Schedule, ScheduleError, zoneOffset } from '@wherry/formats';
import { controllerReference, type Owner } from '../../pods/ownership.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import type { PlannedEvent } from '../../status/events.ts';
import { finishedCondition } from '../../status/job.ts';

const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
/** More missed runs than this raise a TooManyMissedTimes event. */
const MISSED_MAX = 100;
/** Added to delays, so that a timer never fires just before the scheduled minute. */
const SLACK_MS = 100;

export const TOO_MANY_MISSED: PlannedEvent = {
  type: 'Warning',
  reason: 'TooManyMissedTimes',
  message: 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
};

export interface CronJobInput {
  readonly cronJob: CronJob;
  readonly owner: Owner;
  /** The Jobs that the CronJob owns. */
  readonly jobs: readonly Stored<Job>[];
  /** The Jobs that status.active names. One that has lost its owner stays active until it ends. */
  readonly listed: readonly Stored<Job>[];
  readonly nowMs: number;
  readonly rfc3339: (ms: number) => string;
}

export interface CronJobPlan {
  /** Finished Jobs beyond the history limits. */
  readonly deleteFinished: readonly Stored<Job>[];
  /** Running Jobs that the new one replaces. */
  readonly replace: readonly Stored<Job>[];
  readonly create: Job | undefined;
  /** If `create` succeeds, the new Job must be added with `withActive`. */
  readonly status: CronJobStatus | undefined;
  readonly scheduledMs: number | undefined;
  readonly events: readonly PlannedEvent[];
  readonly requeueAfterMs: number | undefined;
  readonly why: string;
}

export function planCronJob(input: CronJobInput): CronJobPlan {
  const { cronJob, owner } = input;
  const { status, events } = updateActiveJobs(input);
  const base = {
    deleteFinished: jobsBeyondHistory(input),
    replace: [],
    create: undefined,
    status: sameStatus(status, cronJob.status) ? undefined : status,
    scheduledMs: undefined,
    requeueAfterMs: undefined,
  };
  if (owner.deleting || cronJob.spec?.suspend === true) {
    return { ...base, events, why: 'the CronJob is suspended or being deleted' };
  }
  let schedule: Schedule;
  try {
    schedule = parseSchedule(cronJob.spec?.schedule ?? '', cronJob.spec?.timeZone ?? 'UTC');
  } catch (error) {
    if (!(error instanceof ScheduleError)) {
      throw error;
    }
    return { ...base, events: [...events, invalidScheduleEvent(cronJob, error)], why: error.message };
  }
  const due = mostRecentDue(input, schedule);
  const requeueAfterMs = due.nextMs === undefined ? undefined : due.nextMs - input.nowMs + SLACK_MS;
  const waiting = { ...base, requeueAfterMs };
  if (due.atMs === undefined && due.nextMs === undefined) {
    // Upstream's message for a schedule that never fires.
    const message = `invalid schedule: ${cronJob.spec?.schedule} : time difference between two schedules is less than 1 second`;
    events.push({ type: 'Warning', reason: 'InvalidSchedule', message });
  }
  if (due.missed > MISSED_MAX) {
    events.push(TOO_MANY_MISSED);
  }
  if (due.atMs === undefined) {
    return { ...waiting, events, why: 'no run is due' };
  }
  return start(input, due.atMs, status, events, waiting);
}

/**
 * A changed schedule or time zone takes effect at its next run, as in upstream's updateCronJob. A reconcile before then
 * would start a run that only the new schedule has missed.
 */
export function delayAfterChangeMs({ spec }: CronJob, previous: CronJob | undefined, nowMs: number): number {
  const before = previous?.spec;
  if (before === undefined || (before.schedule === spec?.schedule && before.timeZone === spec.timeZone)) {
    return 0;
  }
  try {
    const nextMs = parseSchedule(spec?.schedule ?? '', spec?.timeZone ?? 'UTC').next(nowMs);
    return nextMs === undefined ? 0 : nextMs - nowMs + SLACK_MS;
  } catch (error) {
    // The reconcile reports it.
    if (error instanceof ScheduleError) {
      return 0;
    }
    throw error;
  }
}

function start(
  input: CronJobInput,
  atMs: number,
  status: CronJobStatus,
  events: PlannedEvent[],
  waiting: Omit<CronJobPlan, 'events' | 'why'>,
): CronJobPlan {
  const { cronJob, owner, listed } = input;
  const name = jobName(owner.name, atMs);
  const active = status.active ?? [];
  if (active.some((job) => job.name === name)) {
    return { ...waiting, events, why: 'the Job for this run already exists' };
  }
  const policy = cronJob.spec?.concurrencyPolicy ?? 'Allow';
  if (policy === 'Forbid' && active.length > 0) {
    const message = 'Not starting job because prior execution is running and concurrency policy is Forbid';
    events.push({ type: 'Normal', reason: 'JobAlreadyActive', message });
    return { ...waiting, events, why: 'the previous Job is still running' };
  }
  const uids = new Set(active.map(({ uid }) => uid));
  return {
    ...waiting,
    replace: policy === 'Replace' ? listed.filter(({ metadata }) => uids.has(metadata.uid)) : [],
    create: buildJob(input, name, atMs),
    scheduledMs: atMs,
    status,
    events,
    why: `the run at ${input.rfc3339(atMs)} is due`,
  };
}

/** The status once `job` has been created in place of `replaced`. */
export function withActive(
  status: CronJobStatus,
  job: Stored<Job>,
  replaced: readonly Stored<Job>[],
  scheduledAt: string,
): CronJobStatus {
  const gone = new Set<string | undefined>(replaced.map(({ metadata }) => metadata.uid));
  const kept = (status.active ?? []).filter(({ uid }) => !gone.has(uid));
  return { ...status, active: [...kept, referenceOf(job)], lastScheduleTime: scheduledAt };
}

function referenceOf({ metadata }: Stored<Job>): ObjectReference {
  const { name, namespace = '', uid, resourceVersion } = metadata;
  return { apiVersion: 'batch/v1', kind: 'Job', name, namespace, uid, resourceVersion };
}

function jobName(name: string, atMs: number): string {
  return `${name}-${Math.floor(atMs / 60_000)}`;
}

function buildJob({ cronJob, owner, rfc3339 }: CronJobInput, name: string, atMs: number): Job {
  const { metadata, spec } = cronJob.spec?.jobTemplate ?? {};
  const offsetMs = zoneOffset(cronJob.spec?.timeZone ?? 'UTC')?.(atMs) ?? 0;
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      namespace: owner.namespace,
      ...(metadata?.labels !== undefined && { labels: metadata.labels }),
      annotations: {
        ...metadata?.annotations,
        [SCHEDULED_AT]: rfc3339(atMs + offsetMs).replace('Z', offsetText(offsetMs)),
      },
      creationTimestamp: rfc3339(atMs),
      ownerReferences: [controllerReference(owner)],
    },
    ...(spec !== undefined && { spec }),
  };
}

/** An RFC 3339 offset: `Z` or `+05:30`. */
function offsetText(offsetMs: number): string {
  if (offsetMs === 0) {
    return 'Z';
  }
  return `${offsetMs < 0 ? '-' : '+'}${new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)}`;
}

/** Drops finished and missing Jobs from status.active, and updates lastSuccessfulTime. */
function updateActiveJobs({ cronJob, jobs, listed }: CronJobInput): {
  readonly status: CronJobStatus;
  readonly events: PlannedEvent[];
} {
  const events: PlannedEvent[] = [];
  const byUid = new Map(listed.map((job) => [job.metadata.uid, job]));
  const activeUids = new Set((cronJob.status?.active ?? []).map(({ uid }) => uid ?? ''));
  let lastSuccessfulTime = cronJob.status?.lastSuccessfulTime;
  const active = (cronJob.status?.active ?? []).filter(({ uid, name }) => {
    const job = byUid.get(uid ?? '');
    if (job === undefined) {
      events.push({ type: 'Normal', reason: 'MissingJob', message: `Active job went missing: ${name}` });
      return false;
    }
    const outcome = outcomeOf(job);
    if (outcome === undefined) {
      return true;
    }
    const message = `Saw completed job: ${name}, condition: ${outcome}`;
    events.push({ type: 'Normal', reason: 'SawCompletedJob', message });
    return false;
  });
  for (const job of jobs) {
    if (outcomeOf(job) === undefined && !activeUids.has(job.metadata.uid)) {
      // Created manually, or by this controller just before a crash: then the run is retried and finds the Job by name.
      const message = `Saw a job that the controller did not create or forgot: ${job.metadata.name}`;
      events.push({ type: 'Warning', reason: 'UnexpectedJob', message });
    }
    const completed = outcomeOf(job) === 'Complete' ? job.status?.completionTime : undefined;
    if (completed !== undefined && (parseApiTime(completed) ?? 0) > (parseApiTime(lastSuccessfulTime) ?? 0)) {
      lastSuccessfulTime = completed;
    }
  }
  const { lastScheduleTime } = cronJob.status ?? {};
  const status: CronJobStatus = {
    ...(active.length > 0 && { active }),
    ...(lastScheduleTime !== undefined && { lastScheduleTime }),
    ...(lastSuccessfulTime !== undefined && { lastSuccessfulTime }),
  };
  return { status, events };
}

const outcomeOf = (job: Job): string | undefined => finishedCondition(job)?.type;

function jobsBeyondHistory({ cronJob, jobs }: CronJobInput): readonly Stored<Job>[] {
  const { successfulJobsHistoryLimit, failedJobsHistoryLimit } = cronJob.spec ?? {};
  const startedMs = (job: Stored<Job>) => parseApiTime(job.status?.startTime) ?? Number.MAX_SAFE_INTEGER;
  const surplus = (outcome: 'Complete' | 'Failed', limit: number | undefined): readonly Stored<Job>[] => {
    if (limit === undefined) {
      return [];
    }
    const finished = jobs.filter((job) => outcomeOf(job) === outcome && job.metadata.deletionTimestamp === undefined);
    finished.sort(
      (left, right) => startedMs(left) - startedMs(right) || byBytes(left.metadata.name, right.metadata.name),
    );
    return finished.slice(0, Math.max(0, finished.length - limit));
  };
  return [...surplus('Complete', successfulJobsHistoryLimit), ...surplus('Failed', failedJobsHistoryLimit)];
}

/** The most recent due run and the next one. Earlier missed runs are counted but not started. */
function mostRecentDue(
  { cronJob, nowMs }: CronJobInput,
  schedule: Schedule,
): { readonly atMs: number | undefined; readonly missed: number; readonly nextMs: number | undefined } {
  const sinceMs =
    parseApiTime(cronJob.status?.lastScheduleTime) ?? parseApiTime(cronJob.metadata?.creationTimestamp) ?? nowMs;
  const first = schedule.next(sinceMs);
  if (first === undefined || first > nowMs) {
    return { atMs: undefined, missed: 0, nextMs: first };
  }
  const periodMs = (schedule.next(first) ?? nowMs + 1) - first;
  const missed = Math.floor((nowMs - first) / periodMs) + 1;
  const atMs = lastStart(schedule, { first, periodMs, missed, nowMs });
  const nextMs = schedule.next(atMs);
  const deadlineMs = Number(cronJob.spec?.startingDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000;
  if (atMs + deadlineMs < nowMs) {
    return { atMs: undefined, missed: 0, nextMs };
  }
  return { atMs, missed: Math.min(missed, Math.ceil(deadlineMs / periodMs)), nextMs };
}

interface Missed {
  readonly first: number;
  readonly periodMs: number;
  readonly missed: number;
  readonly nowMs: number;
}

/**
 * The most recent scheduled time up to now. A schedule can have gaps (weekdays only), so the search window doubles
 * until it holds a run. It moves in whole periods, because `@every` counts from the previous run.
 */
function lastStart(schedule: Schedule, { first, periodMs, missed, nowMs }: Missed): number {
  for (let back = 2; ; back *= 2) {
    const from = first + Math.max(0, missed - back) * periodMs;
    let last = from === first ? first : undefined;
    for (let next = schedule.next(from); next !== undefined && next <= nowMs; next = schedule.next(next)) {
      last = next;
    }
    if (last !== undefined) {
      return last;
    }
  }
}

function invalidScheduleEvent(cronJob: CronJob, error: ScheduleError): PlannedEvent {
  const { timeZone = 'UTC' } = cronJob.spec ?? {};
  if (zoneOffset(timeZone) === undefined) {
    const message = `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`;
    return { type: 'Warning', reason: 'UnknownTimeZone', message };
  }
  const message = `unparseable schedule: "${cronJob.spec?.schedule}" : ${error.message}`;
  return { type: 'Warning', reason: 'UnparseableSchedule', message };
}

function sameStatus(next: CronJobStatus, old: CronJobStatus | undefined): boolean {
  const uids = (status: CronJobStatus | undefined) => (status?.active ?? []).map(({ uid }) => uid);
  return canonicalJson(uids(next)) === canonicalJson(uids(old)) && next.lastSuccessfulTime === old?.lastSuccessfulTime;
}
