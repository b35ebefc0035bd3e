import { pollUntil } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import { durationMs } from '../command-line/durations.ts';
import { CommandError } from '../errors/command-error.ts';

/** When a --timeout ends, on the monotonic clock. Zero means never. */
export function deadlineAfter({ clock }: Context, timeout: string): number {
  const timeoutMs = durationMs('--timeout', timeout);
  return timeoutMs > 0 ? clock.monotonicMs() + timeoutMs : Number.POSITIVE_INFINITY;
}

export interface Deadline {
  /** The deadline is a time on the monotonic clock. Infinity waits forever. */
  readonly untilMs: number;
  /** What was waited for, in the timeout's message. By default `the condition`. */
  readonly awaited?: string;
}

export function timeoutError({ awaited = 'the condition' }: Deadline): CommandError {
  return new CommandError(`timed out waiting for ${awaited}`);
}

/**
 * Polls `isDone` at least once. A request that fails ends the wait.
 * @throws CommandError after the deadline; the signal's reason when interrupted
 */
export async function pollUntilDeadline(
  { clock, signal }: Context,
  poll: Deadline & { readonly everyMs: number },
  isDone: () => Promise<boolean>,
): Promise<void> {
  const done = await pollUntil(clock, poll.everyMs, signal, async () => {
    if (await isDone()) {
      return true;
    }
    if (clock.monotonicMs() < poll.untilMs) {
      return false;
    }
    throw timeoutError(poll);
  });
  if (!done) {
    signal.throwIfAborted();
  }
}
