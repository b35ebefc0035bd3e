import { type Clock, sleepOn } from '../clock/clock.ts';
import type { FaultRegistry } from './fault-registry.ts';

/** Wraps a clock so that clock faults apply to it. Running timers keep the rate at which they were set. */
export function faultyClock(real: Clock, registry: FaultRegistry): Clock {
  const currentRate = () => registry.all('clock').reduce((product, fault) => product * fault.rate, 1);
  let rate = currentRate();
  let fromMs = 0;
  let fromRealMs = 0;
  const monotonicMs = () => fromMs + (real.monotonicMs() - fromRealMs) * rate;
  registry.onChange(() => {
    const reachedMs = monotonicMs();
    fromRealMs = real.monotonicMs();
    fromMs = reachedMs;
    rate = currentRate();
  });
  const clock: Clock = {
    // When the fault ends, the wall clock steps back to the real time, as with NTP.
    now: () => {
      const nowMs = real.now();
      return registry.isEmpty ? nowMs : nowMs + aheadMs(registry, nowMs);
    },
    monotonicMs,
    setTimer: (ms, fn) => real.setTimer(ms / rate, fn),
    sleep: (ms, signal) => sleepOn(clock, ms, signal),
  };
  return clock;
}

/** The skews, and what the rates have gained since their faults began, which may be before this process did. */
function aheadMs(registry: FaultRegistry, nowMs: number): number {
  let sumMs = 0;
  let rate = 1;
  for (const fault of registry.all('clock')) {
    const sinceMs = nowMs - (registry.stateOf(fault)?.startedAt ?? nowMs);
    sumMs += fault.skewMs + Math.round(sinceMs * rate * (fault.rate - 1));
    rate *= fault.rate;
  }
  return sumMs;
}
