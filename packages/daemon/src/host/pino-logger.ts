import { destination, pino } from 'pino';
import type { Logger, LogLevel } from '../logging/logger.ts';

/** Writes JSON lines to standard output synchronously, so that a crash loses none. */
export function createLogger(component: string, level: LogLevel = 'info'): Logger {
  return pino({ level, base: { component }, timestamp }, destination({ fd: 1, sync: true }));
}

/** `monotonicUs` never jumps and is shared by all processes of a machine, so it orders their lines. */
const timestamp = (): string =>
  `,"time":"${new Date().toISOString()}","monotonicUs":${process.hrtime.bigint() / 1000n}`;
