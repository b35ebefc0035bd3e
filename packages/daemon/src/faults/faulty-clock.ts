import { type Clock, sleepOn } from '../clock/clock.ts';
import type { FaultRegistry } from './fault-registry.ts';

/** Wraps a clock so that clock faults apply to it. Running timers keep the rate at which they were set. */
export function faultyClock(real: Clock, registry: FaultRegistry): Clock {
  let rate = 1;
  let fromMs = 0;
  let fromRealMs = 0;
  const monotonicMs = () => fromMs + (real.monotonicMs() - fromRealMs) * rate;
  registry.onChange(() => {
    const reachedMs = monotonicMs();
    fromRealMs = real.monotonicMs();
    fromMs = reachedMs;
    rate = registry.all('clock').reduce((product, fault) => product * fault.rate, 1);
  });
  const clock: Clock = {
    // When the fault ends, the wall clock steps back to the real time, as with NTP.
    now: () => {
      const skewMs = registry.all('clock').reduce((sum, fault) => sum + fault.skewMs, 0);
      return real.now() + skewMs + gainedMs(real, rate, fromRealMs);
    },
    monotonicMs,
    setTimer: (ms, fn) => real.setTimer(ms / rate, fn),
    sleep: (ms, signal) => sleepOn(clock, ms, signal),
  };
  return clock;
}

const gainedMs = (real: Clock, rate: number, sinceMs: number): number =>
  Math.round((real.monotonicMs() - sinceMs) * (rate - 1));
