import type { Timer } from '@wherry/daemon';

class Pending implements Timer {
  readonly atMs: number;
  readonly order: number;
  fn: (() => void) | undefined;

  constructor(atMs: number, order: number, fn: () => void) {
    this.atMs = atMs;
    this.order = order;
    this.fn = fn;
  }

  cancel(): void {
    this.fn = undefined;
  }
}

/** Calls `fn` in a later turn of the real event loop, after all microtasks: `setImmediate` in Node.js. */
export type NextTurn = (fn: () => void) => unknown;

/** Turns scheduled at once. Between two of them only the pending microtasks run. */
const TURNS = 32;
/** A shorter delay could be lost in rounding, and code that waits for the rest of a period would then do so forever. */
const DELAY_MS_MIN = 1e-6;

/**
 * Virtual time. Events run in order of time, then of creation, and all their microtasks finish before the next event.
 * That makes a run deterministic. Time passes only during a call of `run` or `advance`.
 */
export class Timeline {
  nowMs = 0;
  readonly #nextTurn: NextTurn;
  #order = 0;
  /** A binary heap, the earliest first. */
  readonly #heap: Pending[] = [];
  /** The `reject` of each call of `run` that is waiting. */
  readonly #waiting = new Set<(error: unknown) => void>();
  #holds = 0;
  #turns = 0;

  constructor(nextTurn: NextTurn) {
    this.#nextTurn = nextTurn;
  }

  /** Calls back after `ms`; within the same moment in the order of these calls. */
  after(ms: number, fn: () => void): Timer {
    const pending = new Pending(this.nowMs + (ms > 0 ? Math.max(DELAY_MS_MIN, ms) : 0), this.#order++, fn);
    this.#push(pending);
    if (this.#turns === 0) this.#wake();
    return pending;
  }

  /** Fails the run, for errors that no caller could catch. */
  fail(error: unknown): void {
    this.after(0, () => {
      throw error;
    });
  }

  /** Lets time pass until `work` settles. Rejects early if an event throws. */
  run<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.add(reject);
      void work.then(resolve, reject).finally(() => this.#waiting.delete(reject));
      this.#wake();
    });
  }

  /** Lets `ms` pass, including the events of its last moment. */
  advance(ms: number): Promise<void> {
    return this.run(this.reached(this.nowMs + ms));
  }

  /** Resolves after all events up to that time. It is no event itself: asking never changes a run. */
  reached(atMs: number): Promise<void> {
    return new Promise((resolve) =>
      this.#push(new Pending(Math.max(this.nowMs, atMs), Number.MAX_SAFE_INTEGER, resolve)),
    );
  }

  /**
   * Stops time, for work outside the simulation such as loading a module, whose duration must not show in the run.
   * @returns a function that releases the hold; call it once
   */
  hold(): () => void {
    this.#holds++;
    return () => {
      this.#holds--;
      this.#wake();
    };
  }

  /**
   * Holds time until `work` settles. The caller goes on in an event that is scheduled at once, because engines take
   * different numbers of microtasks for an `import()`.
   */
  async held<T>(work: Promise<T>): Promise<T> {
    const release = this.hold();
    work.then(release, release);
    await new Promise<void>((resolve) => this.after(0, resolve));
    return work;
  }

  get #mayRun(): boolean {
    return this.#waiting.size > 0 && this.#holds === 0;
  }

  #wake(): void {
    for (; this.#turns < TURNS && this.#mayRun; this.#turns++) this.#nextTurn(this.#turn);
  }

  readonly #turn = (): void => {
    const fn = this.#mayRun ? this.#next() : undefined;
    if (fn === undefined) {
      this.#turns--;
      return;
    }
    this.#nextTurn(this.#turn);
    try {
      fn();
    } catch (error) {
      for (const reject of this.#waiting) reject(error);
      this.#waiting.clear();
    }
  };

  #next(): (() => void) | undefined {
    for (;;) {
      const first = this.#heap[0];
      if (first === undefined) return undefined;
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
