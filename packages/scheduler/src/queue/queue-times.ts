// When a pod leaves the queue in which it waits.
// Upstream: pkg/scheduler/backend/queue/backoff_queue.go, and flushUnschedulablePodsLeftover in scheduling_queue.go.

import { exponentialBackoffMs } from '@wherry/formats';

export interface QueueLimits {
  /**
   * Back-off after the first failed attempt; it doubles with each further one.
   * @default 1000
   */
  readonly backoffMsMin: number;
  /** @default 10,000 */
  readonly backoffMsMax: number;
  /**
   * An unschedulable pod is retried after this long even without an event.
   * @default 300,000
   */
  readonly unschedulableMsMax: number;
  /** The period at which ended back-offs are noticed. With 0 they are noticed at once. */
  readonly backoffFlushMs: number;
  /** The same for pods that have been unschedulable for too long. */
  readonly unschedulableFlushMs: number;
}

export const QUEUE_LIMITS: QueueLimits = {
  backoffMsMin: 1_000,
  backoffMsMax: 10_000,
  unschedulableMsMax: 300_000,
  backoffFlushMs: 0,
  unschedulableFlushMs: 0,
};

export const UPSTREAM_FLUSHES = { backoffFlushMs: 1_000, unschedulableFlushMs: 30_000 };

/** @param count of the failures so far, at least one */
export function backoffEndMs(limits: QueueLimits, failedMs: number, count: number): number {
  const { backoffMsMin, backoffMsMax, backoffFlushMs } = limits;
  const dueMs = failedMs + exponentialBackoffMs(backoffMsMin, backoffMsMax, count - 1);
  return flushAfter(dueMs, backoffFlushMs, 0);
}

/** @param firstFlushMs when the scheduler began to lead */
export function unschedulableEndMs(limits: QueueLimits, refusedMs: number, firstFlushMs: number): number {
  return flushAfter(refusedMs + limits.unschedulableMsMax, limits.unschedulableFlushMs, firstFlushMs);
}

function flushAfter(dueMs: number, periodMs: number, firstMs: number): number {
  if (periodMs === 0) {
    return dueMs;
  }
  const periods = Math.floor((dueMs - firstMs) / periodMs) + 1;
  return firstMs + periods * periodMs;
}
