// While the API server is down, thousands of nodes log the same warning several times a second. This logger writes each
// message once per interval, with the number of suppressed repeats.

import type { Clock, LogFields, Logger } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';

const EVERY_MS = 5_000;
/** Distinct messages that are tracked; the oldest is dropped first. */
const MESSAGES_MAX = 256;

interface LastLogged {
  atMs: number;
  suppressed: number;
}

/** @param logged shared with the logger's children */
export function rateLimitedLogger(logger: Logger, clock: Clock, logged = new Map<string, LastLogged>()): Logger {
  return {
    debug: logger.debug.bind(logger),
    info: logger.info.bind(logger),
    error: logger.error.bind(logger),
    warn: (fields: LogFields, message: string) => {
      const nowMs = clock.monotonicMs();
      const last = logged.get(message);
      if (last !== undefined && nowMs - last.atMs < EVERY_MS) {
        last.suppressed++;
        return;
      }
      setNewest(logged, message, { atMs: nowMs, suppressed: 0 }, MESSAGES_MAX);
      logger.warn(last === undefined ? fields : { ...fields, suppressed: last.suppressed }, message);
    },
    child: (bindings: LogFields) => rateLimitedLogger(logger.child(bindings), clock, logged),
  };
}
