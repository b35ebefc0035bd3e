/** Exponential back-off without jitter: `initialMs` doubled `doublings` times, and at most `maxMs`. */
export function exponentialBackoffMs(initialMs: number, maxMs: number, doublings: number): number {
  // Without the cap the power becomes Infinity, and an initial delay of 0 would give NaN.
  return Math.min(maxMs, initialMs * 2 ** Math.min(doublings, 64));
}
