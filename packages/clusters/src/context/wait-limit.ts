import { parseDuration } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from './context.ts';

/** Without `--timeout`, a step ends after this long even if it is making progress. */
export const STEP_MS_MAX = 600_000;

/** The time limit for one step of a cluster's start: `up --timeout` or $WHERRY_TIMEOUT, otherwise `defaultMs`. */
export function waitLimitMs({ environment }: Pick<Context, 'environment'>, defaultMs: number): number {
  const text = environment['WHERRY_TIMEOUT'];
  if (!text) {
    return defaultMs;
  }
  const ms = parseDuration(text);
  if (ms === undefined || ms <= 0) {
    throw new Failure(`Cannot use the timeout ${JSON.stringify(text)}: write a duration such as 90s or 5m`);
  }
  return ms;
}

/** The context in which `up --timeout` applies. */
export function withWaitLimit(context: Context, timeout: string | undefined): Context {
  if (timeout === undefined) {
    return context;
  }
  return { ...context, environment: { ...context.environment, WHERRY_TIMEOUT: timeout } };
}

/** A sample waits this long for a daemon. It is short, because samples are repeated and each waits for the slowest. */
export const SAMPLE_TIMEOUT_MS = 1000;
