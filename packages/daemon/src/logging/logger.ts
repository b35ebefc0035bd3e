/** Fields of a log line; errors go under `err`. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A structured logger: fields first, then the message. */
export interface Logger {
  debug(fields: LogFields, message: string): void;
  info(fields: LogFields, message: string): void;
  warn(fields: LogFields, message: string): void;
  error(fields: LogFields, message: string): void;
  /** Logs the last line of a stand-in, where upstream's program has this level. It does not end the process. */
  fatal?(fields: LogFields, message: string): void;
  /** A logger that adds `bindings` to each of its lines. */
  child(bindings: LogFields): Logger;
}

/** The exit code of klog.Fatalf, with which upstream's programs give up. */
export const FATAL_EXIT_CODE = 255;

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent';

/** The level for a failed request: a bug is an error, a peer or dependency that is down is a warning. */
export function levelOfFailure(error: unknown): 'error' | 'warn' {
  return [TypeError, RangeError, ReferenceError].some((bug) => error instanceof bug) ? 'error' : 'warn';
}

/** Discards everything; for tests. */
export const silentLogger: Logger = {
  debug() {},
  info() {},
  warn() {},
  error() {},
  child: () => silentLogger,
};
