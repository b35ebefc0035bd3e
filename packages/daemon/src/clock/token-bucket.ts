export interface TokenRate {
  /** The size of the bucket, which starts full. */
  readonly burst: number;
  /** The time in which it gains one token. */
  readonly refillMs: number;
}

/** A rate limit for work that is either dropped (`take`) or delayed (`reserve`). */
export class TokenBucket {
  readonly #rate: TokenRate;
  #tokens: number;
  #atMs = -Infinity;

  constructor(rate: TokenRate) {
    this.#rate = rate;
    this.#tokens = rate.burst;
  }

  /** @returns false if there is no token */
  take(monotonicMs: number): boolean {
    return this.reserve(monotonicMs, 0) !== undefined;
  }

  /**
   * Takes a token now, or the next one that nobody has reserved yet.
   * @returns how long to wait for it; undefined if that is longer than `waitMsMax`, and then nothing is reserved
   */
  reserve(monotonicMs: number, waitMsMax = Infinity): number | undefined {
    const { burst, refillMs } = this.#rate;
    this.#tokens = Math.min(burst, this.#tokens + (monotonicMs - this.#atMs) / refillMs);
    this.#atMs = monotonicMs;
    const waitMs = this.#tokens >= 1 ? 0 : (1 - this.#tokens) * refillMs;
    if (waitMs > waitMsMax) {
      return undefined;
    }
    this.#tokens--;
    return waitMs;
  }
}
