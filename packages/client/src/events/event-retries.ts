// Both recorders write an event again if the API server has not answered.
//
// Upstream: maxTriesPerEvent and defaultSleepDuration in client-go's tools/record/event.go and
// tools/events/event_broadcaster.go.
import { StatusError } from '@wherry/api';
import { type Logger, logWaitFromNow } from '@wherry/daemon';

const ATTEMPTS_MAX = 12;
export const RETRY_MS = 10_000;

/** @param attempt the one that failed, from 1 */
export function isRetried(error: unknown, attempt: number): boolean {
  return !(error instanceof StatusError) && attempt < ATTEMPTS_MAX;
}

export function logRetry(logger: Logger, error: unknown, waitMs: number): void {
  logger.warn({ err: error }, 'Unable to write event (may retry after sleeping)');
  logWaitFromNow(logger, {
    kind: 'retry',
    awaits: 'api',
    reason: 'an event waited to be written again',
    ms: waitMs,
    controller: 'events',
  });
}
