// Upstream: pkg/controller/job/job_controller.go, trackJobStatusAndRemoveFinalizers.
import type { Job, JobCondition, JobStatus, Pod, Stored } from '@wherry/api';
import { isPodFailed } from './failures.ts';
import { completionIndex } from './indexes.ts';
import { TRACKING_FINALIZER } from './new-pods.ts';
import { matchFailurePolicy } from './policies.ts';

/** Most uids in status.uncountedTerminatedPods, to keep the object small. */
const UNCOUNTED_MAX = 500;

export const isTracked = (pod: Stored<Pod>): boolean => pod.metadata.finalizers?.includes(TRACKING_FINALIZER) ?? false;

export interface Tracking {
  readonly succeeded: number;
  readonly failed: number;
  readonly uncounted: { readonly succeeded: readonly string[]; readonly failed: readonly string[] };
  /** Indexes that succeeded since the status was written. */
  readonly newIndexes: ReadonlySet<number>;
  /** Pods whose finalizer may be removed once the status is stored. */
  readonly release: readonly Stored<Pod>[];
  /** More finished pods remain for the next reconcile. */
  readonly more: boolean;
}

export interface TrackingInput {
  readonly job: Job;
  readonly pods: readonly Stored<Pod>[];
  readonly indexed: boolean;
  readonly finished: JobCondition | undefined;
  /** Uids of failed pods that keep their finalizer until a replacement has inherited their failure count. */
  readonly lastFailed: ReadonlySet<string>;
}

/**
 * Counts each finished pod exactly once: its uid is stored in the status, then its finalizer is removed, then the uid
 * is replaced by an incremented counter. A crash between these steps counts nothing twice. Succeeded pods of Indexed
 * Jobs need no uid, because recording an index is idempotent.
 */
export function track(input: TrackingInput): Tracking {
  const { job, pods, indexed, finished } = input;
  const status: JobStatus = job.status ?? {};
  const stored = status.uncountedTerminatedPods ?? {};
  const trackedUids = new Set(pods.filter(isTracked).map((pod) => pod.metadata.uid));
  const succeededLeft = (stored.succeeded ?? []).filter((uid) => trackedUids.has(uid));
  const failedLeft = (stored.failed ?? []).filter((uid) => trackedUids.has(uid));
  const uncountedSucceeded = new Set(succeededLeft);
  const uncountedFailed = new Set(failedLeft);
  const newIndexes = new Set<number>();
  const release: Stored<Pod>[] = [];
  let more = false;
  for (const pod of pods) {
    if (!isTracked(pod) || !mayRelease(input, pod)) {
      continue;
    }
    if (newIndexes.size + uncountedSucceeded.size + uncountedFailed.size >= UNCOUNTED_MAX) {
      more = true;
      break;
    }
    const uid = pod.metadata.uid;
    release.push(pod);
    const index = completionIndex(pod);
    const valid = !indexed || (index !== undefined && index < (job.spec?.completions ?? 0));
    if (pod.status?.phase === 'Succeeded' && !uncountedFailed.has(uid)) {
      if (!indexed) {
        uncountedSucceeded.add(uid);
      } else if (valid && index !== undefined) {
        newIndexes.add(index);
      }
      continue;
    }
    const endsWithJob = finished !== undefined && !isSuccess(finished);
    if (!valid || !(isPodFailed(job, pod) || endsWithJob)) {
      continue;
    }
    if (matchFailurePolicy(job, pod).action !== 'Ignore') {
      uncountedFailed.add(uid);
    }
  }
  return {
    succeeded: (status.succeeded ?? 0) + (stored.succeeded ?? []).length - succeededLeft.length,
    failed: (status.failed ?? 0) + (stored.failed ?? []).length - failedLeft.length,
    uncounted: { succeeded: [...uncountedSucceeded], failed: [...uncountedFailed] },
    newIndexes,
    release,
    more,
  };
}

/** What is counted once the finalizers of `release` are removed. */
export function afterRelease(tracking: Tracking): Tracking {
  const released = new Set(tracking.release.map((pod) => pod.metadata.uid));
  const succeeded = tracking.uncounted.succeeded.filter((uid) => !released.has(uid));
  const failed = tracking.uncounted.failed.filter((uid) => !released.has(uid));
  return {
    ...tracking,
    succeeded: tracking.succeeded + tracking.uncounted.succeeded.length - succeeded.length,
    failed: tracking.failed + tracking.uncounted.failed.length - failed.length,
    uncounted: { succeeded, failed },
    release: [],
  };
}

function mayRelease({ job, finished, lastFailed }: TrackingInput, pod: Stored<Pod>): boolean {
  if (job.metadata?.deletionTimestamp !== undefined || finished !== undefined) {
    return true;
  }
  if (pod.status?.phase === 'Succeeded') {
    return true;
  }
  return isPodFailed(job, pod) && !lastFailed.has(pod.metadata.uid);
}

export function isSuccess(condition: JobCondition): boolean {
  return condition.type === 'SuccessCriteriaMet' || condition.type === 'Complete';
}
