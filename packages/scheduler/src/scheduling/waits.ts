// The names of the waits in the scheduler's queue.
import { type Awaited, type Logger, logWait, logWaitFromNow } from '@wherry/daemon';
import type { QueuedPod } from '../queue/scheduling-queue.ts';

const BACKOFF = {
  kind: 'retry',
  reason: 'the scheduler backed off after an error',
  setting: 'podInitialBackoffSeconds',
} as const;
const UNSCHEDULABLE = {
  kind: 'retry',
  reason: 'the pod stayed unschedulable, since no event helped it',
  setting: '--pod-max-in-unschedulable-pods-duration',
} as const;

/** Call it when the back-off has just begun. */
export function logBackoff(logger: Logger, { info, sinceMs, backoffUntilMs }: QueuedPod, awaits?: Awaited): void {
  logWaitFromNow(logger, { ...BACKOFF, awaits, ms: backoffUntilMs - sinceMs, controller: 'scheduler', key: info.key });
}

/** Call it when the pod has found a node. Most timeouts change nothing, and are not logged. */
export function logTimeout(logger: Logger, { info, timedOutAfterMs = 0 }: QueuedPod): void {
  logWait(logger, { ...UNSCHEDULABLE, ms: timedOutAfterMs, controller: 'scheduler', key: info.key });
}
