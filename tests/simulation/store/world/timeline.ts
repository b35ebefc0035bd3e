import type { Timer } from '@wherry/daemon';

interface Pending {
  readonly atMs: number;
  readonly order: number;
  fn: (() => void) | undefined;
}

/** Event loop iterations scheduled at once. Between two of them Node.js runs only the pending microtasks. */
const TURNS = 32;
/** A shorter delay could be lost in rounding, and code that waits for the rest of a period would then do so forever. */
const DELAY_MS_MIN = 1e-6;

/**
 * Simulated time. Events run in order of time, then of creation, and all their microtasks finish before the next event.
 * That makes a run deterministic.
 */
export class Timeline {
  nowMs = 0;
  #order = 0;
  /** A binary heap, the earliest first. */
  readonly #heap: Pending[] = [];

  /** Calls back after `ms`; within the same moment in the order of these calls. */
  after(ms: number, fn: () => void): Timer {
    const pending: Pending = { atMs: this.nowMs + (ms > 0 ? Math.max(DELAY_MS_MIN, ms) : 0), order: this.#order++, fn };
    this.#push(pending);
    return {
      cancel: () => {
        pending.fn = undefined;
      },
    };
  }

  /** Fails the run, for errors that no caller could catch. */
  fail(error: unknown): void {
    this.after(0, () => {
      throw error;
    });
  }

  /** Lets `ms` pass; ends early, and rejects, if something throws. */
  advance(ms: number): Promise<void> {
    const endMs = this.nowMs + ms;
    return new Promise((resolve, reject) => {
      let over = false;
      const turn = () => {
        if (over) return;
        const fn = this.#next(endMs);
        over = fn === undefined;
        if (fn === undefined) {
          this.nowMs = endMs;
          resolve();
          return;
        }
        try {
          fn();
          setImmediate(turn);
        } catch (error) {
          over = true;
          reject(error);
        }
      };
      for (let i = 0; i < TURNS; i++) setImmediate(turn);
    });
  }

  #next(endMs: number): (() => void) | undefined {
    for (;;) {
      const first = this.#heap[0];
      if (first === undefined || first.atMs > endMs) return undefined;
      this.#pop();
      if (first.fn === undefined) continue;
      this.nowMs = first.atMs;
      return first.fn;
    }
  }

  #push(pending: Pending): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(pending);
    while (at > 0) {
      const above = (at - 1) >> 1;
      const parent = heap[above] as Pending;
      if (!isBefore(pending, parent)) break;
      heap[at] = parent;
      at = above;
    }
    heap[at] = pending;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop() as Pending;
    if (heap.length === 0) return;
    let at = 0;
    for (;;) {
      let below = 2 * at + 1;
      if (below >= heap.length) break;
      if (below + 1 < heap.length && isBefore(heap[below + 1] as Pending, heap[below] as Pending)) below++;
      const child = heap[below] as Pending;
      if (!isBefore(child, last)) break;
      heap[at] = child;
      at = below;
    }
    heap[at] = last;
  }
}

function isBefore(one: Pending, other: Pending): boolean {
  return one.atMs < other.atMs || (one.atMs === other.atMs && one.order < other.order);
}
