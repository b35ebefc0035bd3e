// Both recorders write an event again if the API server has not answered.
//
// Upstream: maxTriesPerEvent and defaultSleepDuration in client-go's tools/record/event.go and
// tools/events/event_broadcaster.go.
import { StatusError } from '@wherry/api';
import { declareWait, type Logger, logWaitFromNow, type WaitName } from '@wherry/daemon';

const ATTEMPTS_MAX = 12;

export const EVENT_RETRY = declareWait({
  id: 'event-retry',
  kind: 'retry',
  awaits: 'api',
  reason: 'an event waited to be written again',
  ms: 10_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/record/event.go, recordToSink',
    length: 'up to 10 s, then 10 s, for twelve attempts',
  },
  standing: {
    kind: 'unchecked',
    why: 'The time at which an event arrives after an outage has not been measured on the official programs.',
  },
});

export const SERIES_RETRY = declareWait({
  id: 'event-series-retry',
  kind: 'retry',
  awaits: 'api',
  reason: 'an event waited to be written again',
  ms: 10_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/events/event_broadcaster.go, attemptRecording',
    length: '10 to 12.5 s, for twelve attempts',
  },
  standing: { kind: 'unchecked', why: 'The scheduler has few events to write while it cannot reach the API server.' },
});

/** @param attempt the one that failed, from 1 */
export function isRetried(error: unknown, attempt: number): boolean {
  return !(error instanceof StatusError) && attempt < ATTEMPTS_MAX;
}

export function logRetry(logger: Logger, wait: WaitName, error: unknown, waitMs: number): void {
  logger.warn({ err: error }, 'Unable to write event (may retry after sleeping)');
  logWaitFromNow(logger, { ...wait, ms: waitMs, controller: 'events' });
}
