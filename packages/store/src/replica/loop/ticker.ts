import type { Clock, Timer } from '@wherry/daemon';

/** Calls back at an interval. A late wake-up counts as one tick only. */
export class Ticker {
  readonly #clock: Clock;
  readonly #everyMs: number;
  readonly #onTick: () => void;
  #timer: Timer | undefined;
  #stopped = false;

  constructor(clock: Clock, everyMs: number, onTick: () => void) {
    this.#clock = clock;
    this.#everyMs = everyMs;
    this.#onTick = onTick;
  }

  start(): void {
    const dueMs = this.#clock.monotonicMs() + this.#everyMs;
    this.#timer = this.#clock.setTimer(this.#everyMs, () => {
      // After a stall, first let the event loop read what peers sent meanwhile, to avoid a false election timeout.
      if (this.#clock.monotonicMs() - dueMs < this.#everyMs) {
        this.#tick();
      } else {
        this.#timer = this.#clock.setTimer(0, () => this.#tick());
      }
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  #tick(): void {
    this.#onTick();
    if (!this.#stopped) {
      this.start();
    }
  }
}
