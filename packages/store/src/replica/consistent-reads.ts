import type { Clock } from '@wherry/daemon';
import type { Refusal } from '../mvcc/refusal.ts';
import type { LogIndex, Output } from '../raft/types.ts';
import type { StoreErrorKind } from '../schema/errors.ts';
import { type Answer, Waiters } from './waiters/waiters.ts';

/** Pending reads; beyond this new ones are refused. */
const READS_MAX = 100_000;

/**
 * Linearizable reads: each waits until this member has applied its ReadIndex. Upstream's counterpart: etcd,
 * server/etcdserver/read/read.go (LinearizableReadLoop).
 */
export class ConsistentReads {
  /** ReadIndex requests in flight. Each stands for a batch of reads. */
  readonly #inFlight: Waiters<undefined, undefined>;
  /** Reads for the next ReadIndex request. */
  #queued: Answer<undefined>[] = [];
  /** Confirmed requests whose index is not applied yet. */
  #confirmed: Output['reads'] = [];
  #waiting = 0;

  /** @param first the number after which request contexts start */
  constructor(clock: Clock, timeoutMs: number, first: number) {
    this.#inFlight = new Waiters(clock, timeoutMs, first);
  }

  get longestWaitMs(): number {
    return this.#inFlight.longestWaitMs;
  }

  /** @returns false if there are too many reads; `answer` has then been called with the refusal */
  add(answer: Answer<undefined>): boolean {
    if (this.#waiting >= READS_MAX) {
      answer({ refused: 'tooManyRequests' });
      return false;
    }
    this.#waiting++;
    this.#queued.push((outcome) => {
      this.#waiting--;
      answer(outcome);
    });
    return true;
  }

  /**
   * Turns the queued reads into one ReadIndex request.
   * @returns its context, or undefined if none is queued
   */
  startBatch(): number | undefined {
    if (this.#queued.length === 0) {
      return undefined;
    }
    const batch = this.#queued;
    this.#queued = [];
    return this.#inFlight.add((outcome) => {
      for (const answer of batch) {
        answer(outcome);
      }
    }, undefined);
  }

  confirm(reads: Output['reads']): void {
    if (reads.length > 0) {
      this.#confirmed = [...this.#confirmed, ...reads];
    }
  }

  isAwaited(context: number): boolean {
    return this.#inFlight.has(context);
  }

  /** Completes the reads whose index is applied. */
  applied(upTo: LogIndex): void {
    if (this.#confirmed.length === 0) {
      return;
    }
    const due = this.#confirmed;
    this.#confirmed = due.filter(({ index }) => index > upTo);
    for (const { context, index } of due) {
      if (index <= upTo) {
        this.#inFlight.answer(context, undefined);
      }
    }
  }

  refuse(context: number, refusal: Refusal): void {
    this.#inFlight.answer(context, refusal);
  }

  /** The contexts of the requests that no leader has confirmed, oldest first. */
  unconfirmed(): readonly number[] {
    const confirmed = new Set(this.#confirmed.map(({ context }) => context));
    return this.#inFlight.numbers().filter((context) => !confirmed.has(context));
  }

  /**
   * etcd has one request in flight, and a new leader fails only that. So the oldest request is refused, and the later
   * reads are queued again for the next batch.
   */
  leaderChanged(): void {
    const [oldest, ...later] = this.unconfirmed();
    this.#queued = [...later.flatMap((context) => this.#inFlight.take(context) ?? []), ...this.#queued];
    if (oldest !== undefined) {
      this.refuse(oldest, { refused: 'leaderChanged' });
    }
  }

  refuseAll(kind: StoreErrorKind): void {
    this.#inFlight.refuseAll(kind);
    for (const answer of this.#queued.splice(0)) {
      answer({ refused: kind });
    }
  }

  /** @returns how many */
  refuseOverdue(): number {
    return this.#inFlight.refuseOverdue();
  }
}
