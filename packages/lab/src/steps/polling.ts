import type { Clock } from '@wherry/daemon';
import { formatDuration, messageOf } from '@wherry/formats';

const POLL_MS = 50;
/** Polls become rarer while a step lasts: they pause for this share of its time, and at most for `POLL_MS_MAX`. */
const POLL_SHARE = 0.02;
export const POLL_MS_MAX = 2_000;
const REAL_POLL_MS_MAX = 500;

/** How the problem of a step begins that has waited in vain. */
export const NOT_WITHIN = 'not within';

/** Ends the wait for a condition before its time is over. */
export class NeverHolds extends Error {}

/** This cluster cannot show whether a condition holds. A step that waits for it goes on, and one that asserts it fails. */
export class NotKnown extends NeverHolds {}

export interface PollOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** On virtual time, this makes the background load rarer while a step lasts, and polls rarer than in real time. */
  readonly slowsDown?: boolean;
  /** Ends a pause early, within `POLL_MS` of a change. */
  readonly hasChanged?: ((sinceMs: number) => boolean) | undefined;
}

/**
 * Polls until `check` returns true.
 * @throws Error with the last observed state on timeout
 */
export async function pollUntil(
  check: () => Promise<true | string>,
  msMax: number,
  options: PollOptions,
  pauseMsMin = 0,
): Promise<void> {
  const { clock } = options;
  const startedMs = clock.now();
  for (;;) {
    const checkedMs = clock.now();
    // An error during a fault only means that the condition does not hold yet.
    const answer = await check().catch((error: unknown) => {
      if (error instanceof NeverHolds) {
        throw error;
      }
      return messageOf(error);
    });
    if (answer === true) {
      return;
    }
    if (clock.now() > startedMs + msMax) {
      throw new Error(`${NOT_WITHIN} ${formatDuration(msMax)}: ${answer}`);
    }
    await pauseAfter(checkedMs, Math.max(pauseMsMin, pollMs(clock.now() - startedMs, options)), options);
  }
}

async function pauseAfter(checkedMs: number, ms: number, { clock, signal, hasChanged }: PollOptions): Promise<void> {
  if (hasChanged === undefined) {
    return clock.sleep(ms, signal);
  }
  for (let leftMs = ms; leftMs > 0; leftMs -= POLL_MS) {
    await clock.sleep(Math.min(leftMs, POLL_MS), signal);
    if (hasChanged(checkedMs)) {
      return;
    }
  }
}

export function pollMs(waitedMs: number, { slowsDown }: Pick<PollOptions, 'slowsDown'>): number {
  const msMax = slowsDown === true ? POLL_MS_MAX : REAL_POLL_MS_MAX;
  return Math.min(msMax, Math.max(POLL_MS, waitedMs * POLL_SHARE));
}
