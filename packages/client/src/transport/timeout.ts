import type { Clock } from '@wherry/daemon';

const deadlines = new WeakMap<AbortSignal, number>();

/** When a signal of `withTimeout` will abort, on the monotonic clock. Any other signal has no deadline. */
export function deadlineMsOf(signal: AbortSignal | undefined): number {
  return (signal && deadlines.get(signal)) ?? Infinity;
}

/** Runs `request` with a signal that aborts after `ms`, or with `parent`. */
export async function withTimeout<T>(
  clock: Clock,
  ms: number,
  request: (signal: AbortSignal) => Promise<T>,
  parent?: AbortSignal,
): Promise<T> {
  const deadline = new AbortController();
  const signal = parent === undefined ? deadline.signal : AbortSignal.any([parent, deadline.signal]);
  deadlines.set(signal, Math.min(deadlineMsOf(parent), clock.monotonicMs() + ms));
  const timer = clock.setTimer(ms, () => deadline.abort(new Error(`No answer in ${Math.round(ms)} ms`)));
  try {
    return await request(signal);
  } finally {
    timer.cancel();
  }
}
