export interface TokenRate {
  /** The size of the bucket, which starts full. */
  readonly burst: number;
  /** The time in which it gains one token. */
  readonly refillMs: number;
}

/** A rate limit for work that is dropped rather than delayed. */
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
    const { burst, refillMs } = this.#rate;
    this.#tokens = Math.min(burst, this.#tokens + (monotonicMs - this.#atMs) / refillMs);
    this.#atMs = monotonicMs;
    if (this.#tokens < 1) return false;
    this.#tokens--;
    return true;
  }
}
