import type { Clock } from '@wherry/daemon';
import type { Entry } from './entry.ts';
import { HISTORY_FRESH_MS } from './history.ts';

/** Entries in key order, an array for each namespace. */
export type Snapshot = readonly (readonly Entry[])[];

const LISTS_MAX = 16;

/**
 * What lists saw that are being read in pages. A busy resource has changed by the second page; without this, all further pages
 * would be fetched from the store's past and decoded. It keeps little alive that the history does not keep as long.
 */
export class PagedLists {
  readonly #clock: Clock;
  /** Longest unused first. */
  readonly #kept = new Map<
    string,
    { readonly revision: number; readonly snapshot: Snapshot; readonly untilMs: number }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  keep(revision: number, namespace: string | undefined, snapshot: Snapshot): void {
    const key = keyOf(revision, namespace);
    this.#kept.delete(key);
    this.#kept.set(key, { revision, snapshot, untilMs: this.#clock.monotonicMs() + HISTORY_FRESH_MS });
    this.expire();
  }

  find(revision: number, namespace: string | undefined): Snapshot | undefined {
    return this.#kept.get(keyOf(revision, namespace))?.snapshot;
  }

  /** Its reader will watch from there, however long the list has taken. Infinity when there is none. */
  get oldestRevision(): number {
    let oldest = Number.POSITIVE_INFINITY;
    for (const { revision } of this.#kept.values()) oldest = Math.min(oldest, revision);
    return oldest;
  }

  expire(): void {
    for (const [key, { untilMs }] of this.#kept) {
      if (this.#kept.size <= LISTS_MAX && this.#clock.monotonicMs() < untilMs) return;
      this.#kept.delete(key);
    }
  }

  clear(): void {
    this.#kept.clear();
  }
}

const keyOf = (revision: number, namespace = '*'): string => `${revision} ${namespace}`;
