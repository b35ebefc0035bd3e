// The log's record of the scheduler's waits.

import { type Awaited, declareWait, type Logger, logWait, logWaitFromNow } from '@wherry/daemon';
import { BACKOFF, UNSCHEDULABLE_TIMEOUT } from '../queue/queue-times.ts';
import type { QueuedPod } from '../queue/scheduling-queue.ts';

/** How often the claims are checked, and that the pod still exists. */
export const VOLUME_POLL = declareWait({
  id: 'volume-binding-poll',
  kind: 'delay',
  reason: "the scheduler waited for the pod's volumes or devices",
  ms: 1_000,
  promptMs: 100,
  upstream: {
    source: 'pkg/scheduler/framework/plugins/volumebinding/binder.go, BindPodVolumes',
    length: 'every second, and not at once',
  },
  standing: { kind: 'checked', experiment: 'volume-binding-poll' },
});

/** Call it when the back-off has just begun. */
export function logBackoff(logger: Logger, { info, sinceMs, backoffUntilMs }: QueuedPod, awaits?: Awaited): void {
  logWaitFromNow(logger, { ...BACKOFF, awaits, ms: backoffUntilMs - sinceMs, controller: 'scheduler', key: info.key });
}

/** Call it when the pod has found a node. Most timeouts change nothing, and are not logged. */
export function logTimeout(logger: Logger, { info, timedOutAfterMs = 0 }: QueuedPod): void {
  logWait(logger, { ...UNSCHEDULABLE_TIMEOUT, ms: timedOutAfterMs, controller: 'scheduler', key: info.key });
}

// Each plugin's `mayHelp` decides it.
declareWait({
  id: 'queueing-hints',
  upstream: {
    source: 'pkg/scheduler/framework/plugins, the functions isSchedulableAfter...',
    length: 'until an event that the plugin expects to help, or until the flush',
  },
  standing: { kind: 'checked', experiment: 'queueing-hints' },
});
