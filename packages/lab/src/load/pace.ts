import type { Clock } from '@wherry/daemon';

/** The load keeps its full rate for this long after `quicken`. */
export const FULL_RATE_MS = 300;

/** client-go sets no timeout, so the load waits longer than the API server's own, which is at most 60 s. */
export const REQUEST_TIMEOUT_MS = 70_000;

/**
 * Slows the background load down while nothing happens. On virtual time a run costs what its requests cost, and minutes
 * of waiting for a timer would otherwise be most of them.
 */
export class Pace {
  readonly #clock: Clock;
  readonly #maySlowDown: () => boolean;
  /** Ends the pauses that are longer than usual. */
  readonly #wakers = new Set<() => void>();
  #quickenedMs: number;

  constructor(clock: Clock, maySlowDown: () => boolean) {
    this.#clock = clock;
    this.#maySlowDown = maySlowDown;
    this.#quickenedMs = clock.monotonicMs();
  }

  /** Returns to the full rate at once. */
  quicken(): void {
    this.#quickenedMs = this.#clock.monotonicMs();
    for (const wake of this.#wakers) {
      wake();
    }
  }

  /** The pause between two requests of a client: `ms` at the full rate, and growing to `msMax`. */
  async pause(ms: number, msMax: number): Promise<void> {
    await this.#clock.sleep(ms);
    const moreMs = Math.min(msMax - ms, this.#clock.monotonicMs() - this.#quickenedMs - FULL_RATE_MS);
    if (moreMs <= 0 || !this.#maySlowDown()) {
      return;
    }
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        timer.cancel();
        this.#wakers.delete(wake);
        resolve();
      };
      const timer = this.#clock.setTimer(moreMs, wake);
      this.#wakers.add(wake);
    });
  }
}
