import type { Clock, Timer } from '@wherry/daemon';

/** A timer that fires this much too late shows that this process was stalled. */
const LATE_MS_MAX = 100;

/**
 * Like `clock.setTimer`, for timeouts on a peer. After this process was paused or starved, timers fire before it has
 * read what arrived meanwhile. A timer that fires late is therefore restarted.
 */
export function setDeadline(clock: Clock, ms: number, onDue: () => void): Timer {
  const arm = (): Timer => {
    const dueMs = clock.monotonicMs() + ms;
    return clock.setTimer(ms, () => {
      if (clock.monotonicMs() - dueMs > LATE_MS_MAX) {
        timer = arm();
      } else {
        onDue();
      }
    });
  };
  let timer = arm();
  return { cancel: () => timer.cancel() };
}
