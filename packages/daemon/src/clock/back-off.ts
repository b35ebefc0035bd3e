// `wherry up` ends the back-offs and the waits of a start, since nobody watches a cluster before it returns. Upstream's
// programs would have to be restarted for that, which here would also interrupt DNS and Ingresses.
import { type Clock, pause } from './clock.ts';

/** A process without a handler ignores this signal, and so does a program in Go. */
export const END_BACKOFFS_SIGNAL = 'SIGURG';

/**
 * A pause that an administrator can end. It does not reject when the signal aborts.
 * @returns whether an administrator has ended it
 */
export async function backOff(clock: Clock, ms: number, signal: AbortSignal): Promise<boolean> {
  const ended = clock.nextBackoffEnd?.();
  await pause(clock, ms, ended === undefined ? signal : AbortSignal.any([signal, ended]));
  return ended?.aborted === true;
}

/** `endBackoffs` ends the back-offs that are under way on the returned clock. Later ones are not shortened. */
export function withBackoffEnds(clock: Clock): { readonly clock: Clock; endBackoffs(): void } {
  let next = new AbortController();
  return {
    clock: {
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
      setTimer: (ms, fn) => clock.setTimer(ms, fn),
      sleep: (ms, signal) => clock.sleep(ms, signal),
      nextBackoffEnd: () => next.signal,
    },
    endBackoffs() {
      const ended = next;
      next = new AbortController();
      ended.abort();
    },
  };
}
