import { statusErrorOf } from '@wherry/api';
import { readBody } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import { describeError, Failure, isUnreachable } from '../errors/failure.ts';
import type { Session } from './session.ts';

const RETRY_MS = 500;
/** Node fires a timer with a longer delay immediately. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/**
 * Runs `work` once the API server is ready, and again if the server goes down meanwhile, so `work` must be idempotent.
 * Permanent errors, such as a wrong certificate, are thrown at once.
 * @param timeoutMs 0 for no limit
 * @throws Failure with the last error, after `timeoutMs`
 */
export async function whenReady(
  { clock, signal: interrupted, terminal }: Pick<Context, 'clock' | 'signal' | 'terminal'>,
  { client, connection }: Pick<Session, 'client' | 'connection'>,
  timeoutMs: number,
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const deadline = new AbortController();
  const timer = timeoutMs === 0 ? undefined : clock.setTimer(Math.min(timeoutMs, TIMER_MS_MAX), () => deadline.abort());
  const signal = AbortSignal.any([interrupted, deadline.signal]);
  let reason: string | undefined;
  try {
    for (;;) {
      try {
        await readBody(
          await client.raw({ method: 'GET', path: '/readyz', whole: true, failsWhenBroken: true, signal }),
        );
        return await work(signal);
      } catch (error) {
        if (signal.aborted || !isTemporary(error)) {
          throw error;
        }
        if (reason === undefined) {
          terminal.err(`Waiting for the API server at ${connection.server}`);
        }
        reason = describeError(error);
      }
      await clock.sleep(RETRY_MS, signal);
    }
  } catch (error) {
    if (!deadline.signal.aborted) {
      throw error;
    }
    throw new Failure(
      `Waited ${timeoutMs / 1000} s (--timeout) for the API server at ${connection.server}: ${reason ?? 'no answer'}`,
    );
  } finally {
    timer?.cancel();
  }
}

function isTemporary(error: unknown): boolean {
  const code = statusErrorOf(error)?.code;
  return code === undefined ? isUnreachable(error) : code >= 500 || code === 429;
}
