/** The fraction of a peak that remains after one ten-second period: a half-life of five minutes. */
const DECAY = 0.977;

/** A level's smoothed seat demand: mean plus standard deviation per period, decaying slowly after a peak. */
export class SeatDemand {
  #seats = 0;
  #sinceSeconds: number;
  #elapsed = 0;
  #sum = 0;
  #sumOfSquares = 0;
  #smooth = 0;

  constructor(nowSeconds: number) {
    this.#sinceSeconds = nowSeconds;
  }

  /** Records the seats now in use or waited for. */
  set(seats: number, nowSeconds: number): void {
    const seconds = nowSeconds - this.#sinceSeconds;
    this.#elapsed += seconds;
    this.#sum += this.#seats * seconds;
    this.#sumOfSquares += this.#seats ** 2 * seconds;
    this.#sinceSeconds = nowSeconds;
    this.#seats = seats;
  }

  /** Ends a period and returns the smoothed demand. */
  take(nowSeconds: number): number {
    this.set(this.#seats, nowSeconds);
    const elapsed = this.#elapsed;
    const mean = elapsed > 0 ? this.#sum / elapsed : this.#seats;
    const variance = elapsed > 0 ? Math.max(0, this.#sumOfSquares / elapsed - mean ** 2) : 0;
    const envelope = mean + Math.sqrt(variance);
    this.#smooth = Math.max(envelope, DECAY * this.#smooth + (1 - DECAY) * envelope);
    this.#elapsed = 0;
    this.#sum = 0;
    this.#sumOfSquares = 0;
    return this.#smooth;
  }
}
