// Computes CPU usage rates from cumulative counters, which are read at each request.

interface Reading {
  readonly atMs: number;
  readonly cpuNanos: number;
  readonly nanoCores: number;
}

/** Minimum window of a rate, so that two requests in quick succession do not get a noisy value. */
const WINDOW_MS_MIN = 5_000;

export class CpuRates {
  #readings = new Map<string, Reading>();
  #seen = new Map<string, Reading>();

  /** Nanocores since the last reading that is old enough, or at first since the start. */
  rate(key: string, { atMs, cpuNanos }: Pick<Reading, 'atMs' | 'cpuNanos'>, startedAtMs: number): number {
    const before = this.#readings.get(key);
    const isFresh = before !== undefined && atMs - before.atMs < WINDOW_MS_MIN;
    const start = before ?? { atMs: startedAtMs, cpuNanos: 0 };
    const elapsedMs = atMs - start.atMs;
    const used = Math.max(0, cpuNanos - start.cpuNanos);
    const nanoCores = elapsedMs > 0 ? Math.round((used * 1000) / elapsedMs) : 0;
    const reading = isFresh ? before : { atMs, cpuNanos, nanoCores };
    this.#seen.set(key, reading);
    return reading.nanoCores;
  }

  /** Drops the keys that were not read since the last call. */
  forgetOthers(): void {
    this.#readings = this.#seen;
    this.#seen = new Map();
  }
}
