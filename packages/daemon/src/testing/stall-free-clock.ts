import { performance } from 'node:perf_hooks';
import { type Clock, sleepOn } from '../clock/clock.ts';
import { systemClock } from '../host/system-clock.ts';

/** The most that one turn of the event loop counts for. */
const TURN_MS_MAX = 20;

let turnStartedMs = performance.now();
let earlierTurnsMs = 0;

const monotonicMs = (realMs = performance.now()): number =>
  earlierTurnsMs + Math.min(realMs - turnStartedMs, TURN_MS_MAX);

setInterval(() => {
  const realMs = performance.now();
  earlierTurnsMs = monotonicMs(realMs);
  turnStartedMs = realMs;
}, TURN_MS_MAX / 2).unref();

/**
 * The real clock, less the time in which this process did not get to its event loop. A timeout of one second expires
 * only after fifty turns, however long the process is stalled. It is for tests with real sockets or files, whose
 * progress a `VirtualClock` cannot follow. Wall time stays real, because TLS checks certificates against it.
 */
export const stallFreeClock: Clock = {
  now: () => Date.now(),
  monotonicMs: () => monotonicMs(),
  setTimer(ms, fn) {
    const dueMs = monotonicMs() + ms;
    const check = (): void => {
      const leftMs = dueMs - monotonicMs();
      if (leftMs > 0) {
        timer = systemClock.setTimer(leftMs, check);
      } else {
        fn();
      }
    };
    let timer = systemClock.setTimer(ms, check);
    return { cancel: () => timer.cancel() };
  },
  sleep: (ms, signal) => sleepOn(stallFreeClock, ms, signal),
};

/**
 * The same, except that a timer of `periodMs` or more never fires. A test that waits for a reaction to an event needs it,
 * since it would otherwise pass at the next periodic check.
 */
export function clockWithoutPeriod(periodMs: number): Clock {
  const clock: Clock = {
    ...stallFreeClock,
    setTimer: (ms, fn) => (ms < periodMs ? stallFreeClock.setTimer(ms, fn) : { cancel() {} }),
    sleep: (ms, signal) => sleepOn(clock, ms, signal),
  };
  return clock;
}
