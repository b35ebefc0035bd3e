import { type Clock, type LogFields, type Logger, type Metrics, RepeatLimit } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';

/** An overloaded process would otherwise also write a line for each of its requests. */
const RATE = { burst: 20, refillMs: 2_000 };

export interface DiagnosticsParts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export type Warn = (fields: LogFields, message: string) => void;

/** Limits warnings that every request or heartbeat can cause. The next line counts those that were left out. */
export function limitedWarnings({ clock, logger }: Omit<DiagnosticsParts, 'metrics'>): Warn {
  const limit = new RepeatLimit(RATE);
  return (fields, message) => {
    const admitted = limit.admit(fields, message, clock.monotonicMs());
    if (admitted !== undefined) {
      logger.warn(admitted, message);
    }
  };
}

/** etcd's fields for something that was slow. */
export function tookFields(tookMs: number, expectedMs: number): LogFields {
  return { took: formatDuration(tookMs), 'expected-duration': formatDuration(expectedMs) };
}
