import type { Clock } from '@wherry/daemon';

const deadlines = new WeakMap<AbortSignal, number>();

/** When a signal of `withTimeout` will abort, on the monotonic clock. Any other signal has no deadline. */
export function deadlineMsOf(signal: AbortSignal | undefined): number {
  return (signal && deadlines.get(signal)) ?? Infinity;
}

/** Runs `request` with a signal that aborts after `ms`. */
export async function withTimeout<T>(
  clock: Clock,
  ms: number,
  request: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const deadline = new AbortController();
  deadlines.set(deadline.signal, clock.monotonicMs() + ms);
  const timer = clock.setTimer(ms, () => deadline.abort(new Error(`No answer in ${Math.round(ms)} ms`)));
  try {
    return await request(deadline.signal);
  } finally {
    timer.cancel();
  }
}
