// When a pod leaves the queue in which it waits.
// Upstream: pkg/scheduler/backend/queue/backoff_queue.go, and flushUnschedulablePodsLeftover in scheduling_queue.go.

import { declareWait } from '@wherry/daemon';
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
  /** The period at which pods that have been unschedulable for too long are noticed. */
  readonly unschedulableFlushMs: number;
}

export const BACKOFF = declareWait({
  id: 'scheduler-back-off',
  kind: 'retry',
  reason: 'the scheduler backed off after an error',
  setting: 'podInitialBackoffSeconds',
  ms: 1_000,
  upstream: {
    source: 'pkg/scheduler/backend/queue/backoff_queue.go, calculateBackoffDuration',
    length: '1 s, doubling to 10 s (podInitialBackoffSeconds, podMaxBackoffSeconds)',
  },
  standing: { kind: 'checked', experiment: 'scheduler-back-off' },
});

export const BACKOFF_FLUSH = declareWait({
  id: 'scheduler-back-off-flush',
  ms: 1_000,
  promptMs: 0,
  upstream: {
    source: 'pkg/scheduler/backend/queue/backoff_queue.go, backoffQOrderingWindowDuration',
    length: 'until the next whole second after a back-off',
  },
  standing: { kind: 'checked', experiment: 'scheduler-back-off' },
});

export const UNSCHEDULABLE_TIMEOUT = declareWait({
  id: 'unschedulable-timeout',
  kind: 'retry',
  reason: 'the pod stayed unschedulable, since no event helped it',
  setting: '--pod-max-in-unschedulable-pods-duration',
  ms: 300_000,
  upstream: {
    source: 'pkg/scheduler/backend/queue/scheduling_queue.go, DefaultPodMaxInUnschedulablePodsDuration',
    length: '5 min (--pod-max-in-unschedulable-pods-duration)',
  },
  standing: { kind: 'checked', experiment: 'unschedulable-flush' },
});

/** This period is never 0, or a timeout of 0 would have the scheduler try a pod without a pause. */
export const UNSCHEDULABLE_FLUSH = declareWait({
  id: 'unschedulable-flush',
  ms: 30_000,
  promptMs: 1_000,
  upstream: { source: 'pkg/scheduler/backend/queue/scheduling_queue.go, Run', length: 'every 30 s' },
  standing: { kind: 'checked', experiment: 'unschedulable-flush' },
});

export const QUEUE_LIMITS: QueueLimits = {
  backoffMsMin: BACKOFF.ms,
  backoffMsMax: 10_000,
  unschedulableMsMax: UNSCHEDULABLE_TIMEOUT.ms,
  backoffFlushMs: BACKOFF_FLUSH.ms,
  unschedulableFlushMs: UNSCHEDULABLE_FLUSH.ms,
};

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
