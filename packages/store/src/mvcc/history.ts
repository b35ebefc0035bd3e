import { RowList } from './row-list.ts';
import type { VersionRow } from './rows.ts';
import { NO_VERSION, type VersionTable } from './version-table.ts';

/** Every change since the last compaction, in order. Unsynced watchers catch up from it. */
export class History {
  readonly #versions: VersionTable;
  readonly #changes = new RowList<VersionRow>();

  constructor(versions: VersionTable) {
    this.#versions = versions;
  }

  get length(): number {
    return this.#changes.length;
  }

  push(change: VersionRow): void {
    this.#changes.push(change);
  }

  /** The change at `position`, counted from the oldest one kept; `NO_VERSION` past the newest. */
  at(position: number): VersionRow {
    return position < this.#changes.length ? this.#changes.at(position) : NO_VERSION;
  }

  /** Position of the first change with modRevision ≥ `revision`. */
  positionOf(revision: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#versions.modRevision(this.at(middle)) < revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Forgets the `count` oldest changes. */
  drop(count: number): void {
    this.#changes.drop(count);
  }
}
