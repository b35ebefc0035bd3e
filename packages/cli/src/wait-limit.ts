import { parseDuration } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from './context.ts';

/** How long to wait for one step of a cluster's start: `up --timeout`, which is $WHERRY_TIMEOUT, or else the usual time. */
export function waitLimitMs({ environment }: Pick<Context, 'environment'>, usualMs: number): number {
  const text = environment['WHERRY_TIMEOUT'];
  if (!text) return usualMs;
  const ms = parseDuration(text);
  if (ms === undefined || ms <= 0)
    throw new Failure(`Cannot use the timeout ${JSON.stringify(text)}: write a duration such as 90s or 5m`);
  return ms;
}
