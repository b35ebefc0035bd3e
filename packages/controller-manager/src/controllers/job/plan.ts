import {
  isPodActive,
  isPodReady,
  type Job,
  type JobCondition,
  type JobStatus,
  type Pod,
  type Stored,
} from '@wherry/api';
import type { WaitName } from '@wherry/daemon';
import { parseApiTime } from '@wherry/formats';
import { isPodTerminating } from '../../pods/readiness.ts';
import type { PlannedEvent } from '../../status/events.ts';
import { omitZeros, sameStatus } from '../../status/zeros.ts';
import {
  type Failure,
  failuresSinceSuccess,
  INDEX_FAILURES,
  INDEX_IGNORED_FAILURES,
  isIndexFailed,
  isPodFailed,
  wholeBackoffMs,
} from './failures.ts';
import { findFinish, newCondition, withCondition } from './finish.ts';
import { completionIndex, formatIndexes, parseIndexes } from './indexes.ts';
import { manage } from './manage.ts';
import { matchFailurePolicy } from './policies.ts';
import { afterRelease, isSuccess, isTracked, type Tracking, track } from './tracking.ts';
import type { JobInput, JobView } from './view.ts';
import { ACTIVE_DEADLINE, INDEX_BACK_OFF, POD_BACK_OFF } from './waits.ts';

const OPTIONAL_COUNTS = ['active', 'succeeded', 'failed'] as const;

/** Applied in the order of the fields. */
export interface JobPlan {
  /** Deleted with their finalizer in place, so that they are still counted. */
  readonly deleteCounted: readonly Stored<Pod>[];
  /** Deleted without being counted: their finalizer is removed first. */
  readonly deleteUncounted: readonly Stored<Pod>[];
  readonly create: readonly Pod[];
  readonly status: JobStatus | undefined;
  /** The finalizer of these pods is removed after the status is stored. */
  readonly release: readonly Stored<Pod>[];
  readonly events: readonly PlannedEvent[];
  /** The status that counts those pods, and its events, once they have lost the finalizer. */
  readonly counted: { readonly status: JobStatus; readonly events: readonly PlannedEvent[] } | undefined;
  /** The failures that are handed to the next plan. */
  readonly failures: readonly Failure[];
  readonly requeueAfterMs: number | undefined;
  readonly waitsFor?: WaitName & { readonly ms?: number };
  readonly why: string;
  /** What the metrics call this sync. */
  readonly action: 'reconciling' | 'tracking' | 'pods_created' | 'pods_deleted';
}

export const isSuspended = (job: Job): boolean => job.spec?.suspend === true;

export function planJob(input: JobInput): JobPlan {
  const view = buildView(input);
  const startTime = input.job.status?.startTime ?? (isSuspended(input.job) ? undefined : input.now);
  let finished = findFinish(view, startTime);
  const managed = finished === undefined && !input.owner.deleting ? manage(view) : undefined;
  const deleteCounted = finished === undefined ? [] : view.active;
  const removed = deleteCounted.length + (managed?.remove.length ?? 0);
  const activeAfter = view.active.length - removed + (managed?.create.length ?? 0);
  if (finished === undefined && activeAfter === 0 && isDone(view)) {
    const message = 'Reached expected number of succeeded pods';
    finished = newCondition('SuccessCriteriaMet', 'CompletionsReached', message, input.now);
  }
  const suspension = managed === undefined || finished !== undefined ? undefined : suspend(input);
  const tracking = track({
    job: input.job,
    pods: [...input.pods].sort(byIndex),
    indexed: view.indexed,
    finished,
    lastFailed: new Set([...view.lastFailed.values()].map((pod) => pod.metadata.uid)),
  });
  const gone = new Set([...deleteCounted, ...(managed?.remove ?? [])]);
  const counts = {
    active: activeAfter,
    ready: view.active.filter((pod) => isPodReady(pod) && !gone.has(pod)).length,
    terminating: view.terminating + removed,
    startTime: suspension === undefined ? startTime : suspension.startTime,
  };
  const { status, events } = buildStatus(view, tracking, finished, counts, suspension?.conditions);
  const counted =
    tracking.release.length === 0
      ? undefined
      : buildStatus(view, afterRelease(tracking), finished, counts, suspension?.conditions);
  return {
    deleteCounted,
    deleteUncounted: managed?.remove ?? [],
    create: managed?.create ?? [],
    status: sameStatus(status, input.job.status) ? undefined : omitZeros(status, OPTIONAL_COUNTS),
    action: managed === undefined ? 'reconciling' : actionOf(managed),
    release: tracking.release,
    events: [...(suspension?.events ?? []), ...events],
    counted:
      counted === undefined || sameStatus(counted.status, status)
        ? undefined
        : { ...counted, status: omitZeros(counted.status, OPTIONAL_COUNTS) },
    failures: view.failures,
    ...requeue(input.job, view.failures.length, managed?.requeueAfterMs, deadlineLeftMs(input, counts.startTime)),
    why: `${view.succeeded} succeeded, ${view.failed} failed, ${view.active.length} active${finished ? `; ${finished.reason}` : ''}`,
  };
}

function buildView(input: JobInput): JobView {
  const { job, pods } = input;
  const status = job.status ?? {};
  const completions = job.spec?.completions ?? 0;
  const indexed = job.spec?.completionMode === 'Indexed';
  const isValid = (pod: Stored<Pod>) => !indexed || (completionIndex(pod) ?? completions) < completions;
  const stored = status.uncountedTerminatedPods ?? {};
  const tracked = pods.filter((pod) => isTracked(pod) && isValid(pod));
  const notIn = (uids: readonly string[] | undefined) => (pod: Stored<Pod>) => !uids?.includes(pod.metadata.uid);
  const newSucceeded = tracked.filter((pod) => pod.status?.phase === 'Succeeded').filter(notIn(stored.succeeded));
  const newFailed = tracked.filter((pod) => isPodFailed(job, pod)).filter(notIn(stored.failed));
  const notIgnored = newFailed.filter((pod) => matchFailurePolicy(job, pod).action !== 'Ignore');
  const succeededIndexes = parseIndexes(indexed ? status.completedIndexes : '', completions);
  if (indexed) {
    for (const pod of newSucceeded) {
      succeededIndexes.add(completionIndex(pod) ?? 0);
    }
  }
  const failedIndexes = job.spec?.backoffLimitPerIndex === undefined ? undefined : findFailedIndexes(input, tracked);
  const active = pods.filter(isPodActive);
  return {
    ...input,
    failures: failuresSinceSuccess(input.failures, { succeeded: newSucceeded, failed: newFailed }, input.nowMs),
    indexed,
    active,
    terminating: pods.filter(isPodTerminating).length,
    succeeded: indexed
      ? succeededIndexes.size
      : (status.succeeded ?? 0) + newSucceeded.length + (stored.succeeded ?? []).length,
    failed: (status.failed ?? 0) + notIgnored.length + (stored.failed ?? []).length,
    succeededIndexes,
    failedIndexes,
    lastFailed:
      failedIndexes === undefined ? new Map() : findLastFailed(job, tracked, active, succeededIndexes, failedIndexes),
  };
}

function findFailedIndexes({ job }: JobInput, tracked: readonly Stored<Pod>[]): ReadonlySet<number> {
  const failed = parseIndexes(job.status?.failedIndexes, job.spec?.completions ?? 0);
  for (const pod of tracked) {
    if (isIndexFailed(job, pod)) {
      failed.add(completionIndex(pod) ?? 0);
    }
  }
  return failed;
}

function findLastFailed(
  job: Job,
  tracked: readonly Stored<Pod>[],
  active: readonly Stored<Pod>[],
  succeeded: ReadonlySet<number>,
  failed: ReadonlySet<number>,
): ReadonlyMap<number, Stored<Pod>> {
  const activeIndexes = new Set(active.map(completionIndex));
  const lastFailed = new Map<number, Stored<Pod>>();
  for (const pod of tracked) {
    const index = completionIndex(pod);
    if (index === undefined || !isPodFailed(job, pod)) {
      continue;
    }
    if (activeIndexes.has(index) || succeeded.has(index) || failed.has(index)) {
      continue;
    }
    const known = lastFailed.get(index);
    if (known === undefined || failuresOf(known) <= failuresOf(pod)) {
      lastFailed.set(index, pod);
    }
  }
  return lastFailed;
}

function failuresOf(pod: Stored<Pod>): number {
  const annotations = pod.metadata.annotations ?? {};
  return Number(annotations[INDEX_FAILURES] ?? 0) + Number(annotations[INDEX_IGNORED_FAILURES] ?? 0);
}

function isDone(view: JobView): boolean {
  const { completions } = view.job.spec ?? {};
  return completions === undefined ? view.succeeded > 0 : view.succeeded >= completions;
}

interface Suspension {
  readonly conditions: readonly JobCondition[];
  readonly events: readonly PlannedEvent[];
  readonly startTime: string | undefined;
}

/** Updates the Suspended condition. Suspending removes startTime and resuming sets it, which restarts the deadline. */
function suspend({ job, now }: JobInput): Suspension | undefined {
  const suspended = isSuspended(job);
  const current = job.status?.conditions?.find((condition) => condition.type === 'Suspended');
  if (suspended === (current?.status === 'True')) {
    return undefined;
  }
  if (!suspended && current === undefined) {
    return undefined;
  }
  const [reason, message] = suspended ? ['JobSuspended', 'Job suspended'] : ['JobResumed', 'Job resumed'];
  const condition = { ...newCondition('Suspended', reason, message, now), status: suspended ? 'True' : 'False' };
  return {
    conditions: withCondition(job.status?.conditions ?? [], condition),
    events: [{ type: 'Normal', reason: suspended ? 'Suspended' : 'Resumed', message }],
    startTime: suspended ? undefined : now,
  };
}

interface Counts {
  readonly active: number;
  readonly ready: number;
  readonly terminating: number;
  readonly startTime: string | undefined;
}

/** The status to store. Complete or Failed is set only when every pod is counted and terminated. */
function buildStatus(
  view: JobView,
  tracking: Tracking,
  finished: JobCondition | undefined,
  counts: Counts,
  suspension: readonly JobCondition[] | undefined,
): { readonly status: JobStatus; readonly events: readonly PlannedEvent[] } {
  const { job, now } = view;
  let conditions = suspension ?? job.status?.conditions ?? [];
  const events: PlannedEvent[] = [];
  let completionTime = job.status?.completionTime;
  if (finished !== undefined) {
    if (finished.type === 'SuccessCriteriaMet' || finished.type === 'FailureTarget') {
      conditions = withCondition(conditions, finished);
    }
    const { succeeded, failed } = tracking.uncounted;
    const outstanding = succeeded.length + failed.length + counts.terminating;
    const countedIndexes = tracking.release.length === 0 && !tracking.more;
    if (outstanding === 0 && countedIndexes) {
      const type = isSuccess(finished) ? 'Complete' : 'Failed';
      conditions = withCondition(conditions, newCondition(type, finished.reason ?? '', finished.message ?? '', now));
      if (type === 'Complete') {
        completionTime = now;
      }
      events.push(...finishedEvents(view, tracking, finished));
    }
  }
  const stored = parseIndexes(view.indexed ? job.status?.completedIndexes : '', job.spec?.completions ?? 0);
  const indexes = new Set([...stored, ...tracking.newIndexes]);
  const { startTime, ...numbers } = counts;
  const status: JobStatus = {
    ...numbers,
    ...(startTime !== undefined && { startTime }),
    succeeded: view.indexed ? indexes.size : tracking.succeeded,
    failed: tracking.failed,
    uncountedTerminatedPods: {
      ...(tracking.uncounted.succeeded.length > 0 && { succeeded: tracking.uncounted.succeeded }),
      ...(tracking.uncounted.failed.length > 0 && { failed: tracking.uncounted.failed }),
    },
    ...(view.indexed && { completedIndexes: formatIndexes(indexes) }),
    ...(view.failedIndexes !== undefined && { failedIndexes: formatIndexes(view.failedIndexes) }),
    ...(conditions.length > 0 && { conditions }),
    ...(completionTime !== undefined && { completionTime }),
  };
  return { status, events };
}

function finishedEvents(view: JobView, tracking: Tracking, finished: JobCondition): readonly PlannedEvent[] {
  if (!isSuccess(finished)) {
    return [{ type: 'Warning', reason: finished.reason ?? '', message: finished.message ?? '' }];
  }
  const completed: PlannedEvent = { type: 'Normal', reason: 'Completed', message: 'Job completed' };
  const { completions } = view.job.spec ?? {};
  if (completions !== undefined && !view.indexed && tracking.succeeded > completions) {
    const message = 'Too many succeeded pods running after completion count reached';
    return [{ type: 'Warning', reason: 'TooManySucceededPods', message }, completed];
  }
  return [completed];
}

function byIndex(left: Stored<Pod>, right: Stored<Pod>): number {
  return (completionIndex(left) ?? -1) - (completionIndex(right) ?? -1);
}

function deadlineLeftMs({ job, nowMs }: JobInput, startTime: string | undefined): number | undefined {
  const seconds = job.spec?.activeDeadlineSeconds;
  const started = parseApiTime(startTime);
  if (seconds === undefined || started === undefined || isSuspended(job)) {
    return undefined;
  }
  const left = started + Number(seconds) * 1000 - nowMs;
  return left > 0 ? left : undefined;
}

function requeue(
  { spec }: JobInput['job'],
  failures: number,
  backoffMs: number | undefined,
  deadlineMs: number | undefined,
): Pick<JobPlan, 'requeueAfterMs' | 'waitsFor'> {
  if (deadlineMs !== undefined && deadlineMs <= (backoffMs ?? deadlineMs)) {
    const ms = Number(spec?.activeDeadlineSeconds) * 1000;
    return { requeueAfterMs: deadlineMs, waitsFor: { ...ACTIVE_DEADLINE, ms } };
  }
  if (backoffMs === undefined) {
    return { requeueAfterMs: undefined };
  }
  const isPerIndex = spec?.backoffLimitPerIndex !== undefined;
  const waitsFor = isPerIndex ? INDEX_BACK_OFF : { ...POD_BACK_OFF, ms: wholeBackoffMs(failures) };
  return { requeueAfterMs: backoffMs, waitsFor };
}

function actionOf({ create, remove }: ReturnType<typeof manage>): JobPlan['action'] {
  if (remove.length > 0) {
    return 'pods_deleted';
  }
  return create.length > 0 ? 'pods_created' : 'tracking';
}
