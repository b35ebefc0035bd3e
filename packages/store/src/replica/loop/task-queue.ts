import type { Clock } from '@wherry/daemon';

/**
 * A FIFO queue of deferrable tasks of about a millisecond each. One runs per event loop iteration, so I/O is handled in
 * between.
 */
export class TaskQueue {
  readonly #clock: Clock;
  readonly #waiting: (() => void)[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(work: () => void): void {
    this.#waiting.push(work);
    if (this.#waiting.length === 1) {
      this.#clock.setTimer(0, () => this.#next());
    }
  }

  #next(): void {
    const [work] = this.#waiting;
    try {
      work?.();
    } finally {
      this.#waiting.shift();
      if (this.#waiting.length > 0) {
        this.#clock.setTimer(0, () => this.#next());
      }
    }
  }
}
