import type { Clock } from '@wherry/daemon';

/** A read that has waited this long for a revision requests a progress notification from the store. */
const PROGRESS_AFTER_MS = 25;
/** The interval at which it repeats the request. */
const PROGRESS_EVERY_MS = 100;
const WAITERS_MAX = 10_000;

interface Waiter {
  readonly revision: number;
  resolve(reached: boolean): void;
}

/** The reads that wait for a revision which the caches do not include yet. */
export class RevisionWaiters {
  readonly #waiters = new Set<Waiter>();
  readonly #clock: Clock;
  readonly #requestProgress: () => void;

  constructor(clock: Clock, requestProgress: () => void) {
    this.#clock = clock;
    this.#requestProgress = requestProgress;
  }

  /** Returns false on timeout, and at once if too many reads wait. */
  wait(revision: number, timeoutMs: number): Promise<boolean> {
    if (this.#waiters.size >= WAITERS_MAX) {
      return Promise.resolve(false);
    }
    return new Promise((resolve) => {
      const requestProgress = (): void => {
        this.#requestProgress();
        // etcd ignores a progress request while the watch is still catching up, so it is repeated.
        progress = this.#clock.setTimer(PROGRESS_EVERY_MS, requestProgress);
      };
      let progress = this.#clock.setTimer(PROGRESS_AFTER_MS, requestProgress);
      const timer = this.#clock.setTimer(timeoutMs, () => waiter.resolve(false));
      const waiter: Waiter = {
        revision,
        resolve: (reached) => {
          this.#waiters.delete(waiter);
          progress.cancel();
          timer.cancel();
          resolve(reached);
        },
      };
      this.#waiters.add(waiter);
    });
  }

  /** Wakes the reads that wait for this revision or an earlier one. */
  wake(revision: number): void {
    for (const waiter of this.#waiters) {
      if (waiter.revision <= revision) {
        waiter.resolve(true);
      }
    }
  }
}
