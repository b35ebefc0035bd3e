import { pollUntil } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import { durationMs } from '../command-line/durations.ts';
import { CommandError } from '../errors/command-error.ts';

/** When a --timeout ends, on the monotonic clock. Zero means never. */
export function deadlineAfter({ clock }: Context, timeout: string): number {
  const timeoutMs = durationMs('--timeout', timeout);
  return timeoutMs > 0 ? clock.monotonicMs() + timeoutMs : Number.POSITIVE_INFINITY;
}

interface Poll {
  readonly everyMs: number;
  /** On the monotonic clock. */
  readonly untilMs: number;
  /** The object to name in the timeout's message, as `resource/name`. */
  readonly on?: string;
}

/**
 * Polls `isDone` at least once.
 * @throws CommandError after the deadline; the signal's reason when interrupted
 */
export async function pollUntilDeadline(
  { clock, signal }: Context,
  { everyMs, untilMs, on }: Poll,
  isDone: () => Promise<boolean>,
): Promise<void> {
  const done = await pollUntil(clock, everyMs, signal, async () => {
    if (await isDone()) return true;
    if (clock.monotonicMs() < untilMs) return false;
    throw new CommandError(`timed out waiting for the condition${on === undefined ? '' : ` on ${on}`}`);
  });
  if (!done) signal.throwIfAborted();
}
