// Upstream: k8s.io/apiserver/pkg/server/filters/maxinflight.go, requestWatermark.

import type { Clock } from '@wherry/daemon';

const PERIOD_MS = 1_000;

/**
 * The most requests that were in flight during the last full second. Most requests take milliseconds, so the number at
 * the moment of a scrape would miss nearly all of them. As upstream, a second in which none begins or ends has 0.
 */
export class InFlightWatermark {
  readonly #clock: Clock;
  #inFlight = 0;
  #period = 0;
  #highest = 0;
  #highestBefore = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(change: 1 | -1): void {
    this.#endPeriods();
    this.#inFlight += change;
    this.#highest = Math.max(this.#highest, this.#inFlight);
  }

  ofLastPeriod(): number {
    this.#endPeriods();
    return this.#highestBefore;
  }

  #endPeriods(): void {
    const period = Math.floor(this.#clock.monotonicMs() / PERIOD_MS);
    if (period === this.#period) {
      return;
    }
    this.#highestBefore = period === this.#period + 1 ? this.#highest : 0;
    this.#highest = 0;
    this.#period = period;
  }
}
