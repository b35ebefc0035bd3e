import type { Clock } from '@wherry/daemon';
import type { Refusal } from '../../mvcc/refusal.ts';
import type { StoreErrorKind } from '../../schema/errors.ts';
import { Pending } from '../../transport/pending.ts';

/** A callback that is called exactly once, with the result or a refusal. */
export type Answer<T> = (outcome: T | Refusal) => void;

interface Waiter<T, C> {
  readonly answer: Answer<T>;
  readonly context: C;
  readonly deadlineMs: number;
}

/** Pending requests by sequence number, with a common timeout. Upstream's counterpart: etcd, pkg/wait/wait.go. */
export class Waiters<T, C> {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #byNumber = new Pending<Waiter<T, C>>();
  #last: number;

  /** @param first the number after which sequence numbers start */
  constructor(clock: Clock, timeoutMs: number, first: number) {
    this.#last = first;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  get size(): number {
    return this.#byNumber.size;
  }

  /** 0 if none is pending. */
  get longestWaitMs(): number {
    const [first] = this.#byNumber.numbers();
    const oldest = first === undefined ? undefined : this.#byNumber.get(first);
    return oldest === undefined ? 0 : this.#clock.monotonicMs() - oldest.deadlineMs + this.#timeoutMs;
  }

  add(answer: Answer<T>, context: C): number {
    const number = ++this.#last;
    this.#byNumber.set(number, { answer, context, deadlineMs: this.#clock.monotonicMs() + this.#timeoutMs });
    return number;
  }

  has(number: number): boolean {
    return this.#byNumber.get(number) !== undefined;
  }

  /** The numbers of the pending requests, oldest first. */
  numbers(): readonly number[] {
    return [...this.#byNumber.numbers()];
  }

  /** Ends the wait without an answer, and leaves that to the caller. */
  take(number: number): Answer<T> | undefined {
    return this.#byNumber.take(number)?.answer;
  }

  context(number: number): C | undefined {
    return this.#byNumber.get(number)?.context;
  }

  /** Does nothing if the request is no longer pending. */
  answer(number: number, outcome: T | Refusal): void {
    this.take(number)?.(outcome);
  }

  refuseAll(kind: StoreErrorKind): void {
    for (const { answer } of this.#byNumber.takeAll()) {
      answer({ refused: kind });
    }
  }

  /**
   * Deadlines are in insertion order, so the scan stops at the first one in the future.
   * @returns how many were refused
   */
  refuseOverdue(refusalFor: (number: number, startedMs: number) => Refusal = () => ({ refused: 'timeout' })): number {
    const now = this.#clock.monotonicMs();
    let refused = 0;
    for (const number of this.#byNumber.numbers()) {
      const deadlineMs = this.#byNumber.get(number)?.deadlineMs ?? 0;
      if (deadlineMs > now) {
        break;
      }
      refused++;
      this.answer(number, refusalFor(number, deadlineMs - this.#timeoutMs));
    }
    return refused;
  }
}
