import type { Clock } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import type { Entry } from './entry.ts';
import { HISTORY_FRESH_MS } from './retention.ts';

/** Entries in key order, an array for each namespace. */
export type Snapshot = readonly (readonly Entry[])[];

const LISTS_MAX = 16;

/**
 * Snapshots of paginated lists that are in progress. A busy resource has changed by the second page, and without the
 * snapshot every further page would be read from the store and decoded. A snapshot pins little that the history does
 * not keep anyway.
 */
export class PagedLists {
  readonly #clock: Clock;
  /** Least recently used first. */
  readonly #snapshots = new Map<
    string,
    { readonly revision: number; readonly snapshot: Snapshot; readonly untilMs: number }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  keep(revision: number, namespace: string | undefined, snapshot: Snapshot): void {
    const untilMs = this.#clock.monotonicMs() + HISTORY_FRESH_MS;
    setNewest(this.#snapshots, keyOf(revision, namespace), { revision, snapshot, untilMs }, LISTS_MAX);
    this.expire();
  }

  find(revision: number, namespace: string | undefined): Snapshot | undefined {
    return this.#snapshots.get(keyOf(revision, namespace))?.snapshot;
  }

  /** The oldest revision of a list in progress, from which its client will watch; Infinity when there is none. */
  get oldestRevision(): number {
    let oldest = Number.POSITIVE_INFINITY;
    for (const { revision } of this.#snapshots.values()) {
      oldest = Math.min(oldest, revision);
    }
    return oldest;
  }

  expire(): void {
    for (const [key, { untilMs }] of this.#snapshots) {
      if (this.#clock.monotonicMs() < untilMs) {
        return;
      }
      this.#snapshots.delete(key);
    }
  }

  clear(): void {
    this.#snapshots.clear();
  }
}

const keyOf = (revision: number, namespace = ''): string => `${revision} ${namespace}`;
