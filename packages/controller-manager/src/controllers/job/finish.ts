import type { Job, JobCondition } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import { isPodFailed, restartsBeyondLimit } from './failures.ts';
import { matchFailurePolicy, matchSuccessPolicy } from './policies.ts';
import type { JobView } from './view.ts';

export function newCondition(type: string, reason: string, message: string, now: string): JobCondition {
  return { type, status: 'True', reason, message, lastProbeTime: now, lastTransitionTime: now };
}

/** Sets the condition of this type, unless its status, reason and message are unchanged. */
export function withCondition(conditions: readonly JobCondition[], next: JobCondition): readonly JobCondition[] {
  const index = conditions.findIndex((condition) => condition.type === next.type);
  const current = conditions[index];
  if (current === undefined) {
    return [...conditions, next];
  }
  const same = current.status === next.status && current.reason === next.reason && current.message === next.message;
  return same ? conditions : conditions.with(index, next);
}

/**
 * The condition that ends the Job even if pods are still active, checked in upstream's order. A stored
 * SuccessCriteriaMet or FailureTarget is final.
 */
export function findFinish(view: JobView, startTime: string | undefined): JobCondition | undefined {
  const { job, now } = view;
  const stored = storedDecision(job, now);
  if (stored !== undefined) {
    return stored;
  }
  const fail = (reason: string, message: string) => newCondition('FailureTarget', reason, message, now);
  for (const pod of job.spec?.podFailurePolicy === undefined ? [] : view.pods) {
    if (!isPodFailed(job, pod)) {
      continue;
    }
    const match = matchFailurePolicy(job, pod);
    if (match.action === 'FailJob') {
      return fail('PodFailurePolicy', match.message);
    }
  }
  if (view.failed > (job.spec?.backoffLimit ?? 6) || restartsBeyondLimit(job, view.pods)) {
    return fail('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  }
  if (isPastDeadline(view, startTime)) {
    return fail('DeadlineExceeded', 'Job was active longer than specified deadline');
  }
  return view.indexed ? findIndexedFinish(view, fail) : undefined;
}

function findIndexedFinish(
  view: JobView,
  fail: (reason: string, message: string) => JobCondition,
): JobCondition | undefined {
  const { job, failedIndexes } = view;
  if (failedIndexes !== undefined) {
    const { maxFailedIndexes, completions = 0 } = job.spec ?? {};
    if (maxFailedIndexes !== undefined && failedIndexes.size > maxFailedIndexes) {
      return fail('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes');
    }
    if (failedIndexes.size > 0 && failedIndexes.size + view.succeededIndexes.size >= completions) {
      return fail('FailedIndexes', 'Job has failed indexes');
    }
  }
  const met = matchSuccessPolicy(job, view.succeededIndexes);
  return met === undefined ? undefined : newCondition('SuccessCriteriaMet', 'SuccessPolicy', met, view.now);
}

function storedDecision(job: Job, now: string): JobCondition | undefined {
  const isTrue = (type: string) =>
    job.status?.conditions?.find((condition) => condition.type === type && condition.status === 'True');
  const success = isTrue('SuccessCriteriaMet');
  if (success !== undefined) {
    return success;
  }
  const failure = isTrue('FailureTarget');
  return failure && newCondition('Failed', failure.reason ?? '', failure.message ?? '', now);
}

function isPastDeadline({ job, nowMs }: JobView, startTime: string | undefined): boolean {
  const seconds = job.spec?.activeDeadlineSeconds;
  const started = parseApiTime(startTime);
  if (seconds === undefined || started === undefined || job.spec?.suspend === true) {
    return false;
  }
  return nowMs - started >= Number(seconds) * 1000;
}
