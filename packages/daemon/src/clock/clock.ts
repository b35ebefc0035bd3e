/** A timer that has been set; cancelling it twice, or after it fired, does nothing. */
export interface Timer {
  cancel(): void;
}

/**
 * A component's source of time. It is injected, so that simulations can control it and faults can skew it. Wall time
 * may jump; measure durations with `monotonicMs`.
 */
export interface Clock {
  /** Wall time in milliseconds since the Unix epoch. */
  now(): number;
  /** Monotonic milliseconds since an arbitrary start, with fractions. */
  monotonicMs(): number;
  /** Calls `fn` once after `ms` milliseconds; 0 means the next event loop iteration. */
  setTimer(ms: number, fn: () => void): Timer;
  /** Resolves after `ms`; rejects with the signal's reason when aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** See `routineClock`. */
  readonly routine?: Clock;
  /** Aborts when an administrator next ends the back-offs; see `backOff`. Absent in a simulation. */
  nextBackoffEnd?(): AbortSignal;
}

/**
 * The clock for work that changes nothing in a healthy, idle cluster: heartbeats, polls, and the timeouts that wait for
 * them. It is the given clock, except in a simulation that lets idle time pass cheaply. There it runs slowly while nothing
 * happens, so its `monotonicMs` must not be compared with that of another clock.
 */
export const routineClock = (clock: Clock): Clock => clock.routine ?? clock;

/** Waits for an `import()`. A simulation stops its time meanwhile. */
export type Loaded = <T>(module: Promise<T>) => Promise<T>;

/** Implements `sleep` on top of `setTimer`. */
export function sleepOn(clock: Pick<Clock, 'setTimer'>, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(signal.reason);
      return;
    }
    const onAbort = () => {
      timer.cancel();
      reject(signal?.reason);
    };
    const timer = clock.setTimer(ms, () => {
      signal?.removeEventListener('abort', onAbort);
      resolve();
    });
    signal?.addEventListener('abort', onAbort, { once: true });
  });
}

/** Like `clock.sleep`, but an abort resolves to false instead of rejecting. */
export async function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<boolean> {
  if (signal.aborted) {
    return false;
  }
  try {
    await clock.sleep(ms, signal);
    return true;
  } catch (error) {
    if (signal.aborted) {
      return false;
    }
    throw error;
  }
}
