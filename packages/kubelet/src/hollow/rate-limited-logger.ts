// While the API server is down, thousands of nodes log the same warning several times a second. This logger writes each
// message once per interval, with the number of suppressed repeats.
import type { Clock, LogFields, Logger } from '@wherry/daemon';

const everyMs = 5_000;
/** Distinct messages that are tracked; the oldest is dropped first. */
const messagesMax = 256;

interface LastLogged {
  atMs: number;
  suppressed: number;
}

export function rateLimitedLogger(logger: Logger, clock: Clock): Logger {
  return rateLimited(logger, clock, new Map());
}

function rateLimited(logger: Logger, clock: Clock, logged: Map<string, LastLogged>): Logger {
  return {
    debug: logger.debug.bind(logger),
    info: logger.info.bind(logger),
    error: logger.error.bind(logger),
    warn: (fields: LogFields, message: string) => {
      const nowMs = clock.monotonicMs();
      const last = logged.get(message);
      if (last !== undefined && nowMs - last.atMs < everyMs) {
        last.suppressed++;
        return;
      }
      logged.delete(message);
      logged.set(message, { atMs: nowMs, suppressed: 0 });
      const oldest = logged.keys().next().value;
      if (logged.size > messagesMax && oldest !== undefined) logged.delete(oldest);
      logger.warn(last === undefined ? fields : { ...fields, suppressed: last.suppressed }, message);
    },
    child: (bindings: LogFields) => rateLimited(logger.child(bindings), clock, logged),
  };
}
