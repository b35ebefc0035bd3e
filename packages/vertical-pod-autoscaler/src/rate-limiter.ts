import type { Clock } from '@wherry/daemon';

export interface Rate {
  /** No limit with 0 or less. */
  readonly perSecond: number;
  /** As many may go at once after a pause. */
  readonly burst: number;
}

/** Lets work go on at a limited rate. */
export class Pace {
  readonly #rate: Rate;
  readonly #clock: Clock;
  /** When the last of the work let through so far would have been due without a burst. */
  #dueMs = -Infinity;

  constructor(rate: Rate, clock: Clock) {
    this.#rate = rate;
    this.#clock = clock;
  }

  async next(signal: AbortSignal): Promise<void> {
    const { perSecond, burst } = this.#rate;
    if (perSecond <= 0) return;
    const nowMs = this.#clock.monotonicMs();
    const stepMs = 1000 / perSecond;
    this.#dueMs = Math.max(this.#dueMs, nowMs - burst * stepMs) + stepMs;
    if (this.#dueMs > nowMs) await this.#clock.sleep(this.#dueMs - nowMs, signal);
  }
}
