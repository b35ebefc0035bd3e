import { type Clock, routineClock } from '@wherry/daemon';

/** Debounces changes that arrive together. */
const SETTLE_MS = 20;

/** Lets a controller wait for the next change or a timeout, whichever comes first. */
export class Wakeups {
  readonly #clock: Clock;
  #due = false;
  #waiting: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = routineClock(clock);
  }

  wake(): void {
    this.#due = true;
    this.#waiting?.();
  }

  async next(ms: number, signal: AbortSignal): Promise<void> {
    if (!this.#due && !signal.aborted) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const woken = () => resolve();
      this.#waiting = woken;
      const timer = this.#clock.setTimer(ms, woken);
      signal.addEventListener('abort', woken, { once: true });
      await promise;
      signal.removeEventListener('abort', woken);
      timer.cancel();
    }
    await this.#clock.sleep(SETTLE_MS);
    this.#due = false;
    this.#waiting = undefined;
  }
}
