import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/eventually.ts';

/** How long writes run before and after a fault. */
const QUIET_MS = 500;
/** The most writes in flight. */
const WAITING_MAX = 10_000;

/** What a fault did to writes. */
export interface Outage {
  /** Longest time without an acknowledged write. */
  readonly gapMs: number;
  /** From the fault until all writes then in flight had succeeded or failed. */
  readonly unsettledMs: number;
}

/** Sends writes at a fixed rate, without waiting for responses. */
export class Writing {
  readonly #write: (number: number) => Promise<unknown>;
  readonly #timer: NodeJS.Timeout;
  readonly #waiting = new Set<number>();
  #sent = 0;
  #newestAcknowledged = -1;
  #lastMs = performance.now();
  #longestGapMs = 0;
  #failure: unknown;

  constructor(write: (number: number) => Promise<unknown>, everyMs: number) {
    this.#write = write;
    this.#timer = setInterval(() => void this.#send(), everyMs);
  }

  /**
   * Injects `fault` during writes, and waits until new writes are acknowledged and old ones have completed.
   * @param undo runs between the two waits: a paused member would complete nothing
   */
  async during(fault: () => unknown, undo?: () => unknown): Promise<Outage> {
    await this.#goOn();
    await sleep(QUIET_MS);
    this.#longestGapMs = 0;
    const onTheirWay = [...this.#waiting];
    const faultMs = performance.now();
    const done = fault();
    let settledMs = faultMs;
    const settled = (async () => {
      for (; onTheirWay.some((number) => this.#waiting.has(number)); settledMs = performance.now()) {
        await sleep(1);
      }
    })();
    await this.#goOn();
    await sleep(QUIET_MS);
    const gapMs = this.#longestGapMs;
    await undo?.();
    await Promise.all([settled, done]);
    return { gapMs, unsettledMs: settledMs - faultMs };
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Resolves once a write that is sent from now on is acknowledged. */
  async #goOn(): Promise<void> {
    const first = this.#sent;
    const look = () => {
      if (this.#newestAcknowledged < first) {
        throw this.#failure ?? new Error('no answer');
      }
    };
    await eventually('writes go on', look, { everyMs: 1 });
  }

  async #send(): Promise<void> {
    if (this.#waiting.size >= WAITING_MAX) {
      return;
    }
    const number = this.#sent++;
    this.#waiting.add(number);
    try {
      await this.#write(number);
      const nowMs = performance.now();
      this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#lastMs);
      this.#lastMs = nowMs;
      this.#newestAcknowledged = Math.max(this.#newestAcknowledged, number);
    } catch (error) {
      // The outcome is unknown or the store was unavailable. Only the gap between successes is measured.
      this.#failure = error;
    } finally {
      this.#waiting.delete(number);
    }
  }
}
