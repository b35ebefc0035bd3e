import { type Clock, sleepOn, type Timer } from './clock.ts';

interface Pending {
  readonly atMs: number;
  readonly fn: () => void;
}

/** Microtask rounds that awaiting code gets between two timers. */
const SETTLE_TURNS = 50;

/** A clock that moves only in `advance`. Timers fire in order of due time, then of creation. */
export class VirtualClock implements Clock {
  #nowMs: number;
  readonly #startMs: number;
  /** The timers are kept in order of creation. */
  readonly #timers = new Set<Pending>();

  constructor(startMs = Date.UTC(2025, 0, 1)) {
    this.#nowMs = startMs;
    this.#startMs = startMs;
  }

  now(): number {
    return this.#nowMs;
  }

  monotonicMs(): number {
    return this.#nowMs - this.#startMs;
  }

  setTimer(ms: number, fn: () => void): Timer {
    const pending: Pending = { atMs: this.#nowMs + Math.max(0, ms), fn };
    this.#timers.add(pending);
    return {
      cancel: () => {
        this.#timers.delete(pending);
      },
    };
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return sleepOn(this, ms, signal);
  }

  /** The number of pending timers, for tests that check for leaks. */
  get pendingTimers(): number {
    return this.#timers.size;
  }

  /** Advances by `ms`, firing due timers and letting awaiting code run after each. */
  async advance(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    await settle();
    for (;;) {
      const next = this.#next();
      if (next === undefined || next.atMs > endMs) {
        break;
      }
      this.#timers.delete(next);
      this.#nowMs = next.atMs;
      next.fn();
      await settle();
    }
    this.#nowMs = endMs;
    await settle();
  }

  #next(): Pending | undefined {
    let best: Pending | undefined;
    for (const timer of this.#timers) {
      if (best === undefined || timer.atMs < best.atMs) {
        best = timer;
      }
    }
    return best;
  }
}

async function settle(): Promise<void> {
  for (let turn = 0; turn < SETTLE_TURNS; turn++) {
    await Promise.resolve();
  }
}
