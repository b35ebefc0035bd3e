// Upstream: pkg/controller/job/job_controller.go, manageJob.

import type { Pod, Stored } from '@wherry/api';
import { compareActivePods } from '../../pods/ranking.ts';
import { backoffLeftMs, indexBackoffLeftMs, replacesOnlyFailed } from './failures.ts';
import { completionIndex, firstFreeIndexes } from './indexes.ts';
import { jobPod } from './new-pods.ts';
import type { JobView } from './view.ts';

/** Most pods created or deleted in one reconcile. */
const BURST_PODS_MAX = 500;

export interface Managed {
  readonly create: readonly Pod[];
  readonly remove: readonly Stored<Pod>[];
  /** Set if pods are needed but the back-off has not passed. */
  readonly requeueAfterMs: number | undefined;
}

const NOTHING: Managed = { create: [], remove: [], requeueAfterMs: undefined };

/** Creates or deletes pods to match parallelism and the remaining completions. Deletions take precedence. */
export function manage(view: JobView): Managed {
  const { job, active } = view;
  const { parallelism = 1, completions, suspend } = job.spec ?? {};
  if (suspend === true) {
    return { ...NOTHING, remove: podsToRemove(view, active.length) };
  }
  let wanted = completions === undefined ? parallelism : Math.min(completions - view.succeeded, parallelism);
  // Without spec.completions, no pods are created after the first success; active ones run to completion.
  if (completions === undefined && view.succeeded > 0) {
    wanted = active.length;
  }
  wanted = Math.max(0, wanted);
  const remove = podsToRemove(view, Math.max(0, active.length - wanted)).slice(0, BURST_PODS_MAX);
  if (remove.length > 0) {
    return { ...NOTHING, remove };
  }
  const terminating = replacesOnlyFailed(job) ? view.terminating : 0;
  const missing = wanted - terminating - active.length;
  return missing > 0 ? create(view, Math.min(missing, BURST_PODS_MAX)) : NOTHING;
}

function create(view: JobView, count: number): Managed {
  const { job, owner, nowMs } = view;
  const perIndex = job.spec?.backoffLimitPerIndex !== undefined;
  const waitMs = perIndex ? 0 : backoffLeftMs(view.failures, nowMs);
  if (waitMs > 0) {
    return { ...NOTHING, requeueAfterMs: waitMs };
  }
  if (!view.indexed) {
    const pod = jobPod(job, owner, undefined, undefined);
    return { ...NOTHING, create: Array.from({ length: count }, () => pod) };
  }
  const running = new Set<number>();
  const occupied = replacesOnlyFailed(job)
    ? view.pods.filter((pod) => pod.status?.phase !== 'Failed' && pod.status?.phase !== 'Succeeded')
    : view.active;
  for (const pod of occupied) {
    running.add(completionIndex(pod) ?? -1);
  }
  const taken = [view.succeededIndexes, view.failedIndexes ?? new Set<number>(), running];
  const indexes = firstFreeIndexes(count, job.spec?.completions ?? 0, taken);
  const waits = indexes.map((index) => indexBackoffLeftMs(perIndex ? view.lastFailed.get(index) : undefined, nowMs));
  const ready = indexes.filter((_, position) => waits[position] === 0);
  if (ready.length === 0 && indexes.length > 0) {
    return { ...NOTHING, requeueAfterMs: Math.min(...waits) };
  }
  const later = waits.filter((wait) => wait > 0);
  return {
    ...NOTHING,
    create: ready.map((index) => jobPod(job, owner, index, view.lastFailed.get(index))),
    requeueAfterMs: later.length > 0 ? Math.min(...later) : undefined,
  };
}

/** Pods with an invalid or duplicate index, then further pods up to `atLeast`. */
function podsToRemove(view: JobView, atLeast: number): Stored<Pod>[] {
  const ranked = view.active.toSorted(compareActivePods);
  if (!view.indexed) {
    return ranked.slice(0, atLeast);
  }
  const remove: Stored<Pod>[] = [];
  const kept: Stored<Pod>[] = [];
  const seen = new Set<number>();
  // Visit the most advanced pod first, so that it is the one kept among duplicates.
  for (const pod of ranked.toReversed()) {
    const index = completionIndex(pod);
    if (index === undefined || index >= (view.job.spec?.completions ?? 0) || seen.has(index)) {
      remove.push(pod);
    } else {
      seen.add(index);
      kept.push(pod);
    }
  }
  const more = Math.max(0, atLeast - remove.length);
  return [...remove, ...kept.toReversed().slice(0, more)];
}
