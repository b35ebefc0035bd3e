import type { Clock } from '@wherry/daemon';
import type { NodeId } from '../../raft/types.ts';

interface Waiter {
  readonly not: number;
  readonly callback: () => void;
}

/** Callbacks that wait for a new leader. */
export class LeaderWaiters {
  readonly #clock: Clock;
  readonly #waiters = new Set<Waiter>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Calls back once: when a member other than `not` is the leader, or after `waitMs`. */
  add(not: number, waitMs: number, callback: () => void): void {
    const waiter = {
      not,
      callback: () => {
        timer.cancel();
        if (this.#waiters.delete(waiter)) {
          callback();
        }
      },
    };
    const timer = this.#clock.setTimer(waitMs, () => waiter.callback());
    this.#waiters.add(waiter);
  }

  notify(leader: NodeId): void {
    for (const waiter of [...this.#waiters]) {
      if (waiter.not !== leader) {
        waiter.callback();
      }
    }
  }
}
