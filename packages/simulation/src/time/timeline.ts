import type { Timer } from '@wherry/daemon';
import { Heap } from '@wherry/formats';

/** Every simulation begins on this day. */
export const FIRST_DAY_MS = Date.UTC(2025, 0, 1);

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
/** Sorts after every event of the same moment. */
const LAST_IN_MOMENT = Number.MAX_SAFE_INTEGER;
/** A shorter delay could be lost in rounding, and code that waits for the rest of a period would then do so forever. */
const DELAY_MS_MIN = 1e-6;
/** More events within one millisecond mean that some code loops without letting time pass. */
const EVENTS_PER_MS_MAX = 500_000;

/**
 * Virtual time. Events run in order of time, then of creation, and all their microtasks finish before the next event.
 * That makes a run deterministic. Time passes only during a call of `run` or `advance`.
 */
export class Timeline {
  nowMs = 0;
  /** The wall time at which `nowMs` was 0. */
  readonly epochMs: number;
  readonly #nextTurn: NextTurn;
  #order = 0;
  readonly #pending = new Heap<Pending>(isBefore);
  /** The `reject` of each call of `run` that is waiting. */
  readonly #waiting = new Set<(error: unknown) => void>();
  #holds = 0;
  #turns = 0;
  #countedSinceMs = 0;
  #counted = 0;

  constructor(nextTurn: NextTurn, timeOfDayMs = 0) {
    this.epochMs = FIRST_DAY_MS + timeOfDayMs;
    this.#nextTurn = nextTurn;
  }

  /** Calls back after `ms`; within the same moment in the order of these calls. */
  after(ms: number, fn: () => void): Timer {
    const delayMs = ms > 0 ? Math.max(DELAY_MS_MIN, ms) : 0;
    const pending = new Pending(this.nowMs + delayMs, this.#order, fn);
    this.#order++;
    this.#pending.push(pending);
    if (this.#turns === 0) {
      this.#wake();
    }
    return pending;
  }

  /** Fails the run, for errors that no caller could catch. */
  fail(error: unknown): void {
    this.after(0, () => {
      throw error;
    });
  }

  /** Lets time pass until `work` settles. Rejects early if an event throws, or if time stands still. */
  run<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.add(reject);
      this.#counted = 0;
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
    return new Promise((resolve) => {
      this.#pending.push(new Pending(Math.max(this.nowMs, atMs), LAST_IN_MOMENT, resolve));
    });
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
    while (this.#turns < TURNS && this.#mayRun) {
      this.#nextTurn(this.#turn);
      this.#turns++;
    }
  }

  readonly #turn = (): void => {
    const fn = this.#mayRun ? this.#advanceToNext() : undefined;
    if (fn === undefined) {
      this.#turns--;
      return;
    }
    this.#nextTurn(this.#turn);
    try {
      fn();
      this.#countEvent();
    } catch (error) {
      for (const reject of this.#waiting) {
        reject(error);
      }
      this.#waiting.clear();
    }
  };

  #countEvent(): void {
    if (this.nowMs >= this.#countedSinceMs + 1) {
      this.#countedSinceMs = this.nowMs;
      this.#counted = 0;
    }
    this.#counted++;
    if (this.#counted > EVENTS_PER_MS_MAX) {
      throw new Error(`Virtual time stands still at ${Math.floor(this.nowMs)} ms: a daemon loops without waiting`);
    }
  }

  /** Takes the earliest event that is not cancelled, and sets the time to that of the event. */
  #advanceToNext(): (() => void) | undefined {
    for (;;) {
      const first = this.#pending.pop();
      if (first === undefined) {
        return undefined;
      }
      if (first.fn === undefined) {
        continue;
      }
      this.nowMs = first.atMs;
      return first.fn;
    }
  }
}

function isBefore(one: Pending, other: Pending): boolean {
  return one.atMs < other.atMs || (one.atMs === other.atMs && one.order < other.order);
}
