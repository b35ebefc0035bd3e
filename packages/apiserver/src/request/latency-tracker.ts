/** How long a request was held up by what this server cannot help: upstream's service level indicator leaves that out. */
export class Delays {
  #afterEachOtherMs = 0;
  #atOnceMs = 0;

  /** In its queue, or by a webhook that had to be waited for alone. */
  add(ms: number): void {
    this.#afterEachOtherMs += ms;
  }

  /** By one of the webhooks that are asked at the same time. */
  addSimultaneous(ms: number): void {
    this.#atOnceMs = Math.max(this.#atOnceMs, ms);
  }

  get totalMs(): number {
    return this.#afterEachOtherMs + this.#atOnceMs;
  }
}
