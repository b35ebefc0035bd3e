// The queue between a controller's informers and its workers.
//
// The problem. Changes come faster than they can be handled: a rollout of 100 pods wakes its ReplicaSet hundreds of
// times. Several workers must share the work, and two that handle the same object would both create its missing pods.
//
// The idea. Queue the object's key, not the event. A key that is already waiting is not added again, and a worker reads
// the newest state when it gets to it. A key that is added while a worker has it is set aside until that worker is
// done.
//
// The invariant. No two workers have the same key, and after every `add` a worker starts on that key. The queue is
// never longer than the number of keys.
//
// If a key that is being processed were dropped instead of set aside, a change that came just after the worker had read
// the cache would never be handled, since nothing here polls.
//
// Upstream: k8s.io/client-go/util/workqueue/queue.go, with its delaying and rate-limiting queues.

import { type Clock, type Timer, TokenBucket, type TokenRate } from '@wherry/daemon';
import { exponentialBackoffMs, Fifo } from '@wherry/formats';

export interface BackoffLimits {
  /**
   * Delay after a key's first failure; it doubles with each further failure.
   * @default 5
   */
  readonly baseMs?: number;
  /**
   * Upper bound of the delay.
   * @default 1,000,000, as in client-go
   */
  readonly maxMs?: number;
  /** A bucket that the retries of all keys share, so that many failing keys delay each other. None by default. */
  readonly retryRate?: TokenRate | undefined;
}

interface Entry {
  readonly key: string;
  readonly addedMs: number;
}

/** How long a backlog is handed out before timers and I/O get their turn. */
const SLICE_MS = 20;

/**
 * Workers that need no I/O would block the event loop until a backlog is gone, and a leader would miss its lease
 * renewals. So `take` waits for the next turn of the event loop every `SLICE_MS`.
 */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #baseMs: number;
  readonly #maxMs: number;
  readonly #retries: TokenBucket | undefined;
  /** The keys that wait for a worker. Invariant: none of them is in `#processing`. */
  readonly #queue = new Fifo<string, Entry>();
  /** The keys that were taken and are not done. */
  readonly #processing = new Map<string, Entry>();
  /** The keys that were added again while they were processed. Invariant: all of them are in `#processing`. */
  readonly #dirty = new Map<string, Entry>();
  readonly #delayed = new Map<string, { readonly atMs: number; readonly timer: Timer }>();
  readonly #failures = new Map<string, number>();
  /** Invariant: while a worker is idle, `#queue` is empty. */
  readonly #idleWorkers: ((key: string | undefined) => void)[] = [];
  #closed = false;
  #adds = 0;
  /** Undefined while there is no backlog. */
  #sliceEndMs: number | undefined;
  #nextTurn: Promise<void> | undefined;

  constructor(clock: Clock, limits: BackoffLimits = {}) {
    this.#clock = clock;
    this.#baseMs = limits.baseMs ?? 5;
    this.#maxMs = limits.maxMs ?? 1_000_000;
    this.#retries = limits.retryRate && new TokenBucket(limits.retryRate);
  }

  /** Number of keys that wait for a worker, not counting delayed ones. */
  get depth(): number {
    return this.#queue.size;
  }

  /** Number of adds so far, without those of a key that was already waiting. */
  get adds(): number {
    return this.#adds;
  }

  /** When a key that is being processed was added, on the monotonic clock. */
  addedMs(key: string): number | undefined {
    return this.#processing.get(key)?.addedMs;
  }

  add(key: string): void {
    if (this.#closed || this.#queue.has(key) || this.#dirty.has(key)) {
      return;
    }
    this.#adds++;
    const entry = { key, addedMs: this.#clock.monotonicMs() };
    if (this.#processing.has(key)) {
      this.#dirty.set(key, entry);
    } else {
      this.#enqueue(entry);
    }
  }

  #enqueue(entry: Entry): void {
    const worker = this.#idleWorkers.shift();
    if (worker === undefined) {
      this.#queue.set(entry.key, entry);
      return;
    }
    this.#processing.set(entry.key, entry);
    worker(entry.key);
  }

  /** Whether `addAfter` would change nothing, because the key is delayed by at most `ms` already. */
  isDueWithin(key: string, ms: number): boolean {
    const waiting = this.#delayed.get(key);
    return waiting !== undefined && waiting.atMs <= this.#clock.monotonicMs() + ms;
  }

  /** Adds the key after `ms`. If the key is already delayed, the earlier time wins. */
  addAfter(key: string, ms: number): void {
    if (this.#closed) {
      return;
    }
    if (ms <= 0) {
      this.add(key);
      return;
    }
    const atMs = this.#clock.monotonicMs() + ms;
    const waiting = this.#delayed.get(key);
    if (waiting !== undefined) {
      if (waiting.atMs <= atMs) {
        return;
      }
      waiting.timer.cancel();
    }
    const timer = this.#clock.setTimer(ms, () => {
      this.#delayed.delete(key);
      this.add(key);
    });
    this.#delayed.set(key, { atMs, timer });
  }

  /**
   * Counts a failure and adds the key after its backoff, or when the shared bucket has a token for it if that is later.
   * @returns the delay in milliseconds
   */
  addRateLimited(key: string): number {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    const tokenMs = this.#retries?.reserve(this.#clock.monotonicMs()) ?? 0;
    const waitMs = Math.max(tokenMs, exponentialBackoffMs(this.#baseMs, this.#maxMs, failures));
    this.addAfter(key, waitMs);
    return waitMs;
  }

  failures(key: string): number {
    return this.#failures.get(key) ?? 0;
  }

  /** Resets the key's backoff. Call it after a success. */
  forget(key: string): void {
    this.#failures.delete(key);
  }

  /** Waits for the next key; undefined once the queue is closed. The caller must call `done` for every key it takes. */
  take(): Promise<string | undefined> {
    if (this.#closed) {
      return Promise.resolve(undefined);
    }
    if (this.#isSliceOver()) {
      return this.#startSliceInNextTurn().then(() => this.take());
    }
    const entry = this.#queue.shift();
    if (this.#queue.size === 0) {
      this.#sliceEndMs = undefined;
    }
    if (entry === undefined) {
      return new Promise((resolve) => this.#idleWorkers.push(resolve));
    }
    this.#processing.set(entry.key, entry);
    return Promise.resolve(entry.key);
  }

  #isSliceOver(): boolean {
    const nowMs = this.#clock.monotonicMs();
    this.#sliceEndMs ??= nowMs + SLICE_MS;
    return nowMs >= this.#sliceEndMs;
  }

  #startSliceInNextTurn(): Promise<void> {
    this.#nextTurn ??= this.#clock.sleep(0).then(() => {
      this.#nextTurn = undefined;
      this.#sliceEndMs = undefined;
    });
    return this.#nextTurn;
  }

  done(key: string): void {
    this.#processing.delete(key);
    const entry = this.#dirty.get(key);
    this.#dirty.delete(key);
    if (entry !== undefined && !this.#closed) {
      this.#enqueue(entry);
    }
  }

  close(): void {
    this.#closed = true;
    for (const { timer } of this.#delayed.values()) {
      timer.cancel();
    }
    this.#delayed.clear();
    this.#queue.clear();
    for (const worker of this.#idleWorkers.splice(0)) {
      worker(undefined);
    }
  }
}
