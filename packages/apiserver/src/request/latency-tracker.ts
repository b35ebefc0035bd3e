/** Time that a request spent in queues and webhooks, which apiserver_request_sli_duration_seconds leaves out. */
export class LatencyTracker {
  #sequentialMs = 0;
  #parallelMs = 0;

  /** Time in a queue or in a mutating webhook: these waits add up. */
  add(ms: number): void {
    this.#sequentialMs += ms;
  }

  /** Time in a validating webhook: they run in parallel, so only the slowest counts. */
  addParallel(ms: number): void {
    this.#parallelMs = Math.max(this.#parallelMs, ms);
  }

  get totalMs(): number {
    return this.#sequentialMs + this.#parallelMs;
  }
}
