// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/dropped_requests_tracker.go.

const SECONDS_MAX = 32;
/** The wait doubles when the level rejects this many requests a second. */
const REJECTIONS_TO_DOUBLE = 3;

/** The `Retry-After` of one priority level. It grows while requests keep being rejected, so that the retries thin out. */
export class RetryAfter {
  #seconds = 1;
  #doubledAtSecond = Number.NEGATIVE_INFINITY;
  /** The rejections of each recent second that had any, oldest first. */
  #history: { readonly second: number; count: number }[] = [];

  /** @returns the seconds that the rejected client should wait */
  reject(nowSeconds: number): number {
    const second = Math.floor(nowSeconds);
    const latest = this.#history.at(-1);
    if (latest?.second === second) {
      latest.count++;
      return this.#seconds;
    }
    this.#history = this.#history.filter((each) => second - each.second <= SECONDS_MAX);
    this.#adjust(second);
    this.#history.push({ second, count: 1 });
    return this.#seconds;
  }

  /** Doubles or shortens the wait, depending on how many requests were rejected during the last one. */
  #adjust(second: number): void {
    const recent = this.#history.filter((each) => second - each.second <= this.#seconds);
    const rejected = recent.reduce((sum, { count }) => sum + count, 0);
    if (second - this.#doubledAtSecond >= this.#seconds && rejected >= REJECTIONS_TO_DOUBLE * this.#seconds) {
      this.#seconds = Math.min(2 * this.#seconds, SECONDS_MAX);
      this.#doubledAtSecond = second;
    } else if (rejected < this.#seconds && this.#seconds > 1) {
      this.#seconds--;
    }
  }
}
