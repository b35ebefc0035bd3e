/** A request that follows another within this time may belong to the same plan. */
const SAME_PLAN_MS = 500;
/** After a failure, a client may wait for this long before it goes on with its plan. */
const RETRY_AFTER_MS_MAX = 10_000;

/** Tells from the pauses between a client's requests how old its plans can be. */
export class Activity {
  #openRequests = 0;
  #busySinceMs = 0;
  #busyUntilMs = 0;

  isIdle(nowMs: number): boolean {
    return this.#openRequests === 0 && nowMs > this.#busyUntilMs;
  }

  /** No plan that the client still carries out was made before this time. */
  oldestPlanMs(nowMs: number): number {
    return (this.isIdle(nowMs) ? nowMs : this.#busySinceMs) - SAME_PLAN_MS;
  }

  requestBegan(nowMs: number): void {
    if (this.isIdle(nowMs)) {
      this.#busySinceMs = nowMs;
    }
    this.#openRequests++;
  }

  requestEnded(status: number, nowMs: number): void {
    this.#openRequests--;
    const pauseMs = status === 429 || status >= 500 ? RETRY_AFTER_MS_MAX : SAME_PLAN_MS;
    this.#busyUntilMs = Math.max(this.#busyUntilMs, nowMs + pauseMs);
  }
}
