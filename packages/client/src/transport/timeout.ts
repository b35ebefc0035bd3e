import type { Clock } from '@wherry/daemon';

/** Runs `request` with a signal that aborts after `ms`. */
export async function withTimeout<T>(
  clock: Clock,
  ms: number,
  request: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const deadline = new AbortController();
  const timer = clock.setTimer(ms, () => deadline.abort(new Error(`No answer in ${Math.round(ms)} ms`)));
  try {
    return await request(deadline.signal);
  } finally {
    timer.cancel();
  }
}
