import { type Clock, pause } from '@wherry/daemon';

/**
 * Calls `done` every `everyMs` until it returns true.
 * @returns false if the signal aborted first
 */
export async function pollUntil(
  clock: Clock,
  everyMs: number,
  signal: AbortSignal,
  done: () => Promise<boolean>,
): Promise<boolean> {
  while (!(await done())) {
    if (!(await pause(clock, everyMs, signal))) {
      return false;
    }
  }
  return true;
}
