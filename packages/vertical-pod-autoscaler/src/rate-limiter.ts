import type { Clock } from '@wherry/daemon';

export interface Rate {
  /** 0 or less disables the limit. */
  readonly perSecond: number;
  /** The size of the token bucket. */
  readonly burst: number;
}

/** A token bucket rate limiter. */
export class RateLimiter {
  readonly #rate: Rate;
  readonly #clock: Clock;
  /** When the last admitted call would have been due without a burst. */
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
