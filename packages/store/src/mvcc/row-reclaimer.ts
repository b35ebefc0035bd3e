import { type KeyTable, keyColumns } from './key-table.ts';
import { RowList } from './row-list.ts';
import type { KeyRow, VersionRow } from './rows.ts';
import type { VersionTable } from './version-table.ts';

/** Frees the rows of compacted versions: at once, or when the last reader that pins them is done. */
export class RowReclaimer {
  readonly #keys: KeyTable;
  readonly #versions: VersionTable;
  /** Each reader pins the rows up to its revision. */
  readonly #readers = new Set<{ readonly revision: number }>();
  /** Compacted rows that readers still pin. */
  readonly #pinned = new RowList<VersionRow>();
  #discarded = false;

  constructor(keys: KeyTable, versions: VersionTable) {
    this.#keys = keys;
    this.#versions = versions;
  }

  /** Pins the rows of versions up to `revision` until the returned function is called. */
  pin(revision: number): () => void {
    const reader = { revision };
    this.#readers.add(reader);
    return () => {
      this.#readers.delete(reader);
      if (this.#discarded) {
        this.discard();
      }
    };
  }

  /** Frees all values: at once, or when the last reader is done. */
  discard(): void {
    this.#discarded = true;
    if (this.#readers.size === 0) {
      this.#versions.values.discard();
    }
  }

  release(version: VersionRow): void {
    const key = this.#versions.key(version);
    // A key's newest version is freed last, because freeing it frees the key's name, which older versions still need.
    if (this.#isPinned(version) || (this.#keys.head(key) === version && this.#pinnedCount(key) > 0)) {
      this.#pinned.push(version);
      this.#keys.set(key, keyColumns.pinned, this.#pinnedCount(key) + 1);
    } else {
      this.#remove(version);
    }
  }

  /**
   * Frees up to `countMax` rows, unless readers remain.
   * @returns false if there is more to do now
   */
  clear(countMax: number): boolean {
    if (this.#readers.size > 0) {
      return true;
    }
    const count = Math.min(countMax, this.#pinned.length);
    for (let position = 0; position < count; position++) {
      const version = this.#pinned.at(position);
      const key = this.#versions.key(version);
      this.#keys.set(key, keyColumns.pinned, this.#pinnedCount(key) - 1);
      this.#remove(version);
    }
    this.#pinned.drop(count);
    return this.#pinned.length === 0;
  }

  #isPinned(version: VersionRow): boolean {
    const revision = this.#versions.modRevision(version);
    for (const reader of this.#readers) {
      if (reader.revision >= revision) {
        return true;
      }
    }
    return false;
  }

  #pinnedCount(key: KeyRow): number {
    return this.#keys.get(key, keyColumns.pinned);
  }

  /** Freeing a key's newest version, which is then a tombstone, frees the key too. */
  #remove(version: VersionRow): void {
    const key = this.#versions.key(version);
    if (this.#keys.head(key) === version) {
      this.#keys.remove(key);
    }
    this.#versions.remove(version);
  }
}
