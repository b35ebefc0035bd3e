// Upstream: pkg/controller/job/backoff_utils.go.

import { isSidecar, type Job, type Pod, type Stored } from '@wherry/api';
import { exponentialBackoffMs, parseApiTime } from '@wherry/formats';
import { completionIndex } from './indexes.ts';
import { matchFailurePolicy } from './policies.ts';

/** Back-off after the first failed pod; it doubles with each further failure up to the maximum. */
const BACKOFF_MS_MIN = 10_000;
const BACKOFF_MS_MAX = 600_000;
/** This many failures lead to the longest back-off, so no more are kept. */
const FAILURES_MAX = 7;

/** The number of failures of the pod's index before this pod was created. */
export const INDEX_FAILURES = 'batch.kubernetes.io/job-index-failure-count';
export const INDEX_IGNORED_FAILURES = 'batch.kubernetes.io/job-index-ignored-failure-count';

export function replacesOnlyFailed(job: Job): boolean {
  return job.spec?.podReplacementPolicy === 'Failed';
}

/** A terminating pod counts as failed at once, unless podReplacementPolicy is Failed. */
export function isPodFailed(job: Job, pod: Pod): boolean {
  if (pod.status?.phase === 'Failed') {
    return true;
  }
  if (replacesOnlyFailed(job)) {
    return false;
  }
  return pod.metadata?.deletionTimestamp !== undefined && pod.status?.phase !== 'Succeeded';
}

/** A failed pod that the controller remembers, also when the pod is gone. A new leader knows none. */
export interface Failure {
  readonly uid: string;
  readonly finishedMs: number;
}

/**
 * The failures since the last success, the latest last (upstream's newBackoffRecord). Those that the pod failure policy
 * ignores count too, or always-failing pods would be recreated in a tight loop.
 * @param ended the pods that have ended and are not counted yet
 */
export function failuresSinceSuccess(
  known: readonly Failure[],
  ended: { readonly succeeded: readonly Pod[]; readonly failed: readonly Stored<Pod>[] },
  nowMs: number,
): readonly Failure[] {
  const added = ended.failed.map((pod) => ({ uid: pod.metadata.uid, finishedMs: finishedMs(pod) ?? nowMs }));
  const latestOf = (failures: Failure[]) =>
    failures.sort((left, right) => left.finishedMs - right.finishedMs).slice(-FAILURES_MAX);
  if (ended.succeeded.length > 0) {
    const succeededMs = Math.max(...ended.succeeded.map((pod) => finishedMs(pod) ?? nowMs));
    return latestOf(added.filter((failure) => failure.finishedMs > succeededMs));
  }
  const earlier = known.filter(({ uid }) => !added.some((failure) => failure.uid === uid));
  return latestOf([...earlier, ...added]);
}

/** The remaining back-off after these failures. */
export function backoffLeftMs(failures: readonly Failure[], nowMs: number): number {
  const last = failures.at(-1);
  return last === undefined ? 0 : leftMs(failures.length, last.finishedMs, nowMs);
}

/** The remaining back-off of one index under backoffLimitPerIndex, from its last failed pod. */
export function indexBackoffLeftMs(last: Pod | undefined, nowMs: number): number {
  if (last === undefined) {
    return 0;
  }
  const count = annotatedCount(last, INDEX_FAILURES) + annotatedCount(last, INDEX_IGNORED_FAILURES) + 1;
  return leftMs(count, finishedMs(last) ?? nowMs, nowMs);
}

function leftMs(failures: number, lastMs: number, nowMs: number): number {
  return Math.max(0, lastMs + wholeBackoffMs(failures) - nowMs);
}

export const wholeBackoffMs = (failures: number): number =>
  exponentialBackoffMs(BACKOFF_MS_MIN, BACKOFF_MS_MAX, failures - 1);

/** When the last container finished, if all have; otherwise when the pod became unready, was deleted, or was created. */
function finishedMs(pod: Pod): number | undefined {
  const { containerStatuses = [], initContainerStatuses = [], conditions = [] } = pod.status ?? {};
  const sidecars = new Set(pod.spec?.initContainers?.filter(isSidecar).map(({ name }) => name));
  const sidecarStatuses = initContainerStatuses.filter(({ name }) => sidecars.has(name));
  const statuses = [...containerStatuses, ...sidecarStatuses];
  const ends = statuses.map(({ state }) => parseApiTime(state?.terminated?.finishedAt));
  if (ends.length > 0 && ends.every((end) => end !== undefined)) {
    return Math.max(...ends);
  }
  const unready = conditions.find(({ type, status }) => type === 'Ready' && status === 'False');
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata ?? {};
  const deleted = parseApiTime(deletionTimestamp);
  const requested = deleted === undefined ? undefined : deleted - Number(deletionGracePeriodSeconds) * 1000;
  return parseApiTime(unready?.lastTransitionTime) ?? requested ?? parseApiTime(creationTimestamp);
}

export function annotatedCount(pod: Pod, annotation: string): number {
  const text = pod.metadata?.annotations?.[annotation];
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : 0;
}

/** Whether the pod's failure fails its whole index. */
export function isIndexFailed(job: Job, pod: Pod): boolean {
  const limit = job.spec?.backoffLimitPerIndex;
  if (limit === undefined || !isPodFailed(job, pod) || completionIndex(pod) === undefined) {
    return false;
  }
  const { action } = matchFailurePolicy(job, pod);
  if (action === 'FailIndex') {
    return true;
  }
  return action !== 'Ignore' && annotatedCount(pod, INDEX_FAILURES) >= limit;
}

/** The annotations that pass an index's failure counts on to its next pod. */
export function inheritedFailures(job: Job, last: Pod | undefined): Readonly<Record<string, string>> {
  if (last === undefined) {
    return { [INDEX_FAILURES]: '0' };
  }
  const ignored = matchFailurePolicy(job, last).action === 'Ignore';
  const failures = annotatedCount(last, INDEX_FAILURES) + (ignored ? 0 : 1);
  const ignoredFailures = annotatedCount(last, INDEX_IGNORED_FAILURES) + (ignored ? 1 : 0);
  return {
    [INDEX_FAILURES]: String(failures),
    ...(ignoredFailures > 0 && { [INDEX_IGNORED_FAILURES]: String(ignoredFailures) }),
  };
}

/** With restartPolicy OnFailure, container restarts count against backoffLimit. */
export function restartsBeyondLimit(job: Job, pods: readonly Pod[]): boolean {
  if (job.spec?.template.spec?.restartPolicy !== 'OnFailure') {
    return false;
  }
  let restarts = 0;
  for (const pod of pods) {
    if (pod.status?.phase !== 'Running' && pod.status?.phase !== 'Pending') {
      continue;
    }
    const statuses = [...(pod.status.initContainerStatuses ?? []), ...(pod.status.containerStatuses ?? [])];
    restarts += statuses.reduce((sum, status) => sum + status.restartCount, 0);
  }
  const limit = job.spec.backoffLimit ?? 6;
  return limit === 0 ? restarts > 0 : restarts >= limit;
}
