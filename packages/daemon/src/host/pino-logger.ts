import { describeError } from '@wherry/formats';
import { type LoggerOptions, pino, stdSerializers } from 'pino';
import type { Clock } from '../clock/clock.ts';
import type { LogFields, Logger, LogLevel } from '../logging/logger.ts';
import { RepeatLimit } from '../logging/repeat-limit.ts';
import { LogOutput } from './log-output.ts';
import { systemClock } from './system-clock.ts';

/** pino's level. */
const WARNING = 40;

/** Writes JSON lines to standard output. If $WHERRY_LOG_FILE names the file that this appends to, it is rotated. */
export function createLogger(component: string, level: LogLevel = 'info', clock: Clock = systemClock): Logger {
  const options = {
    level,
    base: { component },
    timestamp,
    serializers: { err: serializeError },
    hooks: limitedWarnings(clock),
  };
  const output = new LogOutput(1, process.env['WHERRY_LOG_FILE'], (fields, message) => logger.warn(fields, message));
  const logger: Logger = pino(options, output);
  return logger;
}

/** pino appends the message of every cause, also of one that the error quotes already. */
export function serializeError(error: unknown): unknown {
  return error instanceof Error ? { ...stdSerializers.err(error), message: describeError(error) } : error;
}

function limitedWarnings(clock: Clock): NonNullable<LoggerOptions['hooks']> {
  const limit = new RepeatLimit();
  return {
    logMethod(args, write, level) {
      if (level < WARNING) return write.apply(this, args);
      const [fields, message] = args as [LogFields, string];
      const admitted = limit.admit(fields, message, clock.monotonicMs());
      if (admitted !== undefined) write.call(this, admitted, message);
    },
  };
}

/** `monotonicUs` never jumps and is shared by all processes of a machine, so it orders their lines. */
const timestamp = (): string =>
  `,"time":"${new Date().toISOString()}","monotonicUs":${process.hrtime.bigint() / 1000n}`;
