import { type Clock, TokenBucket } from '@wherry/daemon';

export interface Rate {
  /** 0 or less disables the limit. */
  readonly perSecond: number;
  /** The size of the token bucket. */
  readonly burst: number;
}

/** Makes its callers wait for a token. */
export class RateLimiter {
  readonly #bucket: TokenBucket | undefined;
  readonly #clock: Clock;

  constructor({ perSecond, burst }: Rate, clock: Clock) {
    this.#bucket = perSecond > 0 ? new TokenBucket({ burst, refillMs: 1000 / perSecond }) : undefined;
    this.#clock = clock;
  }

  async next(signal: AbortSignal): Promise<void> {
    const waitMs = this.#bucket?.reserve(this.#clock.monotonicMs()) ?? 0;
    if (waitMs > 0) {
      await this.#clock.sleep(waitMs, signal);
    }
  }
}
