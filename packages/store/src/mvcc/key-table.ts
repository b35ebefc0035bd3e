import type { ByteString } from '../schema/keys.ts';
import { Slabs } from '../slabs/slabs.ts';
import { type KeyRow, NONE, Rows, type VersionRow } from './rows.ts';

export const NO_KEY = NONE as KeyRow;

/** The 32-bit columns of a key's row. */
export const keyColumns = {
  slab: 0,
  offset: 1,
  length: 2,
  /** The newest version, possibly a tombstone. `NONE` only during the key's first write. */
  head: 3,
  /** The key's page in `KeyIndex`. */
  page: 4,
  hash: 5,
  /** Links in the list of the keys of one lease; see `LeaseTable`. */
  leaseNext: 6,
  leasePrevious: 7,
  /** Number of this key's compacted versions that `RowReclaimer` still holds. */
  pinned: 8,
} as const;
const WIDTH = 10;

type Column = (typeof keyColumns)[keyof typeof keyColumns];

/** The name and per-key metadata of every key. */
export class KeyTable {
  readonly #rows = new Rows(WIDTH);
  readonly #names = new Slabs();

  add(name: ByteString, hash: number): KeyRow {
    const row = this.#rows.add() as KeyRow;
    for (let column = keyColumns.head; column < WIDTH; column++) {
      this.#rows.setWord(row, column, NONE);
    }
    this.#rows.setWord(row, keyColumns.hash, hash);
    this.#place(row, this.#names.addLatin1(name));
    return row;
  }

  remove(row: KeyRow): void {
    this.#names.release(this.#rows.word(row, keyColumns.slab), this.length(row));
    this.#rows.setWord(row, keyColumns.head, NONE);
    this.#rows.remove(row);
  }

  get(row: KeyRow, column: Column): number {
    return this.#rows.word(row, column);
  }

  set(row: KeyRow, column: Column, value: number): void {
    this.#rows.setWord(row, column, value);
  }

  head(row: KeyRow): VersionRow {
    return this.#rows.word(row, keyColumns.head) as VersionRow;
  }

  length(row: KeyRow): number {
    return this.#rows.word(row, keyColumns.length);
  }

  /** The slab that holds the key's name, at `offset` for `length` bytes. */
  bytes(row: KeyRow): Buffer {
    return this.#names.bytes(this.#rows.word(row, keyColumns.slab));
  }

  offset(row: KeyRow): number {
    return this.#rows.word(row, keyColumns.offset);
  }

  name(row: KeyRow): ByteString {
    const offset = this.offset(row);
    return this.bytes(row).toString('latin1', offset, offset + this.length(row));
  }

  /**
   * Length of the common prefix of the key's name and `other`.
   * @param known a length that is already known to match
   */
  commonLength(row: KeyRow, other: ByteString, known: number): number {
    const bytes = this.bytes(row);
    const offset = this.offset(row);
    const end = Math.min(this.length(row), other.length);
    let common = known;
    while (common < end && bytes[offset + common] === other.charCodeAt(common)) {
      common++;
    }
    return common;
  }

  isNamed(row: KeyRow, name: ByteString): boolean {
    return this.length(row) === name.length && this.commonLength(row, name, 0) === name.length;
  }

  /** Whether the key sorts before `other`, given the length of their common prefix. */
  isBefore(row: KeyRow, other: ByteString, common: number): boolean {
    if (common === other.length) {
      return false;
    }
    return (
      common === this.length(row) || (this.bytes(row)[this.offset(row) + common] as number) < other.charCodeAt(common)
    );
  }

  /** Whether `defragment` has anything to move. */
  get isFragmented(): boolean {
    return this.#names.hasSparse;
  }

  /** Moves the name out of a sparse slab. */
  defragment(row: KeyRow): void {
    const slab = this.#rows.word(row, keyColumns.slab);
    if (!this.#names.isSparse(slab)) {
      return;
    }
    const place = this.#names.addLatin1(this.name(row));
    this.#names.release(slab, place.length);
    this.#place(row, place);
  }

  #place(row: KeyRow, place: { readonly slab: number; readonly offset: number; readonly length: number }): void {
    this.#rows.setWord(row, keyColumns.slab, place.slab);
    this.#rows.setWord(row, keyColumns.offset, place.offset);
    this.#rows.setWord(row, keyColumns.length, place.length);
  }
}
