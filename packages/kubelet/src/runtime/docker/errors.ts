// Converts dockerode's errors.
import { RuntimeError, type RuntimeFailure } from '../runtime.ts';

export function statusOf(error: unknown): number | undefined {
  return error instanceof Error && 'statusCode' in error && typeof error.statusCode === 'number'
    ? error.statusCode
    : undefined;
}

/** The engine's own message, without dockerode's HTTP prefix. */
export function engineMessage(error: unknown): string {
  if (!(error instanceof Error)) {
    return String(error);
  }
  if ('json' in error && typeof error.json === 'object' && error.json !== null && 'message' in error.json) {
    return String(error.json.message);
  }
  return error.message.replace(/^\(HTTP code \d+\) [a-z ]+ - /, '').trim();
}

export function asRuntimeError(error: unknown, failure: RuntimeFailure): RuntimeError {
  if (error instanceof RuntimeError) {
    return error;
  }
  const kind = statusOf(error) === 404 ? 'not-found' : failure;
  return new RuntimeError(kind, engineMessage(error), { cause: error });
}

export function throwRefused(error: unknown): never {
  throw asRuntimeError(error, 'refused');
}

/** In a `catch`, these statuses give undefined, because what was asked for is gone or done. Others are refusals. */
export function unlessStatus(...statuses: readonly number[]): (error: unknown) => undefined {
  return (error) => (statuses.includes(statusOf(error) ?? 0) ? undefined : throwRefused(error));
}

/** A handler for `catch`: a 404 gives undefined, and any other error is thrown again as it is. */
export function unlessNotFound(error: unknown): undefined {
  if (statusOf(error) !== 404) {
    throw error;
  }
}
