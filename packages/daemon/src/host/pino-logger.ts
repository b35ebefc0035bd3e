import { describeError, omit } from '@wherry/formats';
import { type LoggerOptions, pino, stdSerializers } from 'pino';
import type { Clock } from '../clock/clock.ts';
import { inGoWording } from '../logging/go-wording.ts';
import { type LogFields, type Logger, type LogLevel, levelOfFailure } from '../logging/logger.ts';
import { printableJson } from '../logging/printable.ts';
import { RepeatLimit } from '../logging/repeat-limit.ts';
import { textLine } from '../logging/text-line.ts';
import { WAIT_MESSAGE } from '../logging/wait.ts';
import { LogOutput } from './log-output.ts';
import { systemClock } from './system-clock.ts';

/** pino's level. */
const WARNING = 40;
const STANDARD_OUTPUT = 1;
const STANDARD_ERROR = 2;

export interface LogStyle {
  /** Writes the form of upstream's program to standard error, as that does. */
  readonly isText?: boolean;
  /** Leaves out the record of each executed plan and of each wait. */
  readonly omitsPlans?: boolean;
}

/** Writes JSON lines to standard output. If $WHERRY_LOG_FILE names the file that this appends to, it is rotated. */
export function createLogger(
  component: string,
  level: LogLevel = 'info',
  clock: Clock = systemClock,
  { isText = false, omitsPlans = false }: LogStyle = {},
): Logger {
  const options = {
    level,
    base: { component },
    timestamp,
    serializers: { err: serializeError },
    hooks: { ...filters(clock, omitsPlans), streamWrite: printableJson },
  };
  const report = (fields: LogFields, message: string): void => logger.warn(fields, message);
  const output = new LogOutput(
    isText ? STANDARD_ERROR : STANDARD_OUTPUT,
    process.env['WHERRY_LOG_FILE'],
    report,
    clock,
  );
  const asText = { write: (line: string) => output.write(`${textLine(line.trimEnd(), process.pid)}\n`) };
  const logger: Logger = pino(options, isText ? asText : output);
  return logger;
}

/** Returns what is logged in the place of an error that is no bug: its stack trace would only hide its message. */
export function withoutStack(error: unknown): unknown {
  if (!(error instanceof Error) || levelOfFailure(error) === 'error') {
    return error;
  }
  return omit(serializeError(error) as Record<string, unknown>, 'stack');
}

/** pino appends the message of every cause, also of one that the error quotes already. */
export function serializeError(error: unknown): unknown {
  if (typeof error === 'string') {
    return inGoWording(error);
  }
  return error instanceof Error ? { ...stdSerializers.err(error), message: inGoWording(describeError(error)) } : error;
}

function filters(clock: Clock, omitsPlans: boolean): NonNullable<LoggerOptions['hooks']> {
  const limit = new RepeatLimit();
  return {
    logMethod(args, write, level) {
      const [fields, message] = args as [LogFields, string];
      if (omitsPlans && (message === 'plan' || message === WAIT_MESSAGE)) {
        return;
      }
      const admitted = limit.admitLine(level >= WARNING, fields, message, clock.monotonicMs());
      if (admitted !== undefined) {
        write.call(this, admitted, message);
      }
    },
  };
}

/** `monotonicUs` never jumps and is shared by all processes of a machine, so it orders their lines. */
const timestamp = (): string =>
  `,"time":"${new Date().toISOString()}","monotonicUs":${process.hrtime.bigint() / 1000n}`;
