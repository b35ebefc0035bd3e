import type { Clock } from '@wherry/daemon';

/** How much time each signal has left, on the clock that will abort it. */
const deadlines = new WeakMap<AbortSignal, () => number>();

/** How long it is until a signal of `withTimeout` aborts. Any other signal has no deadline. */
export function timeLeftMs(signal: AbortSignal | undefined): number {
  return (signal && deadlines.get(signal)?.()) ?? Infinity;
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
  const deadlineMs = clock.monotonicMs() + ms;
  deadlines.set(signal, () => Math.min(timeLeftMs(parent), deadlineMs - clock.monotonicMs()));
  const timer = clock.setTimer(ms, () =>
    deadline.abort(new Error(`context deadline exceeded: no answer in ${Math.round(ms)} ms`)),
  );
  try {
    return await request(signal);
  } finally {
    timer.cancel();
  }
}
