import { isRefusal } from '../../../../packages/store/src/mvcc/refusal.ts';
import type { Replica } from '../../../../packages/store/src/replica/replica.ts';
import type { History } from './history.ts';

const EVERYTHING = { key: '\0', rangeEnd: '\0' };

/** Watches all keys of one member, and resumes at the same revision after the member restarts. */
export class WatchStream {
  readonly #who: string;
  readonly #history: History;
  /** Revision that comes next. */
  next: number;

  constructor(who: string, history: History, next: number) {
    this.#who = who;
    this.#history = history;
    this.next = next;
  }

  /**
   * @param compacted the highest revision whose compaction was requested
   * @param fail called with a violation
   */
  open(replica: Replica, compacted: () => number, fail: (error: unknown) => void): void {
    let isDue = false;
    const pump = () => {
      isDue = false;
      try {
        drain();
      } catch (error) {
        fail(error);
      }
    };
    const drain = () => {
      // A snapshot may have replaced the state, and moved the watcher to the new state's hub.
      for (;;) {
        const taken = replica.mvcc.watches.take(watcher);
        if (taken === undefined) {
          return;
        }
        if (!isRefusal(taken)) {
          this.next = this.#history.record(this.#who, this.next, taken);
          continue;
        }
        if (taken.refused !== 'compacted' || this.next >= compacted()) {
          throw new Error(`Watch of ${this.#who} from ${this.next} was refused: ${taken.refused}`);
        }
        // Like any client after a compaction: relists, and watches from there.
        this.next = replica.mvcc.revision + 1;
        watcher = add();
      }
    };
    const ready = () => {
      if (isDue) {
        return;
      }
      isDue = true;
      queueMicrotask(pump);
    };
    const add = () => replica.mvcc.watches.add({ ...EVERYTHING, startRevision: this.next }, ready);
    let watcher = add();
    pump();
  }
}
