import type { LeaseId, Revision } from '../schema/messages.ts';
import type { Slab, SlabFiles } from '../slabs/slab.ts';
import { type SlabRef, Slabs } from '../slabs/slabs.ts';
import { type KeyRow, NONE, Rows, type VersionRow } from './rows.ts';

export const NO_VERSION = NONE as VersionRow;

/** A version's fields other than its key and value. */
export interface VersionMeta {
  readonly modRevision: Revision;
  /** Position among the changes of its revision. */
  readonly sub: number;
  readonly createRevision: Revision;
  /** Number of writes since the key was created; 0 marks a tombstone. */
  readonly version: number;
  readonly lease: LeaseId;
}

/** 64-bit columns, indexed in 64-bit units. */
const wide = { modRevision: 0, createRevision: 1, version: 2 } as const;
/** 32-bit columns, which follow the 64-bit ones. */
const narrow = {
  leaseLow: 6,
  leaseHigh: 7,
  sub: 8,
  key: 9,
  previous: 10,
  slab: 11,
  offset: 12,
  length: 13,
} as const;
const WIDTH = 14;
const WORD = 2 ** 32;

/**
 * All versions of all keys, each a put or a tombstone. A key's versions are linked newest first through `previous`: a
 * historical read walks the chain, and compaction cuts it.
 */
export class VersionTable {
  readonly #rows = new Rows(WIDTH);
  readonly values: Slabs;

  constructor(files?: SlabFiles) {
    this.values = new Slabs(files);
  }

  add(key: KeyRow, meta: VersionMeta, value: SlabRef, previous: VersionRow): VersionRow {
    const rows = this.#rows;
    const row = rows.add() as VersionRow;
    rows.setNumber(row, wide.modRevision, meta.modRevision);
    rows.setNumber(row, wide.createRevision, meta.createRevision);
    rows.setNumber(row, wide.version, meta.version);
    this.#setLease(row, meta.lease);
    rows.setWord(row, narrow.sub, meta.sub);
    rows.setWord(row, narrow.key, key);
    rows.setWord(row, narrow.previous, previous);
    this.#place(row, value);
    return row;
  }

  remove(row: VersionRow): void {
    this.values.release(this.#rows.word(row, narrow.slab), this.length(row));
    this.#rows.remove(row);
  }

  modRevision(row: VersionRow): Revision {
    return this.#rows.number(row, wide.modRevision) as Revision;
  }

  createRevision(row: VersionRow): Revision {
    return this.#rows.number(row, wide.createRevision) as Revision;
  }

  version(row: VersionRow): number {
    return this.#rows.number(row, wide.version);
  }

  isDeleted(row: VersionRow): boolean {
    return this.#rows.number(row, wide.version) === 0;
  }

  sub(row: VersionRow): number {
    return this.#rows.word(row, narrow.sub);
  }

  key(row: VersionRow): KeyRow {
    return this.#rows.word(row, narrow.key) as KeyRow;
  }

  /** The key's previous version; `NO_VERSION` once that is compacted. */
  previous(row: VersionRow): VersionRow {
    return this.#rows.word(row, narrow.previous) as VersionRow;
  }

  cut(row: VersionRow): void {
    this.#rows.setWord(row, narrow.previous, NONE);
  }

  /** A bigint only where a number would not be exact. */
  lease(row: VersionRow): LeaseId {
    const low = this.#rows.word(row, narrow.leaseLow) >>> 0;
    const high = this.#rows.word(row, narrow.leaseHigh);
    const id = high * WORD + low;
    return (Number.isSafeInteger(id) ? id : (BigInt(high) << 32n) + BigInt(low)) as LeaseId;
  }

  /** The slab that holds the value, at `offset` for `length` bytes. */
  slab(row: VersionRow): Slab {
    return this.values.at(this.#rows.word(row, narrow.slab));
  }

  offset(row: VersionRow): number {
    return this.#rows.word(row, narrow.offset);
  }

  length(row: VersionRow): number {
    return this.#rows.word(row, narrow.length);
  }

  /** The value, for use at once: see `Slab.peek`. */
  peek(row: VersionRow): Buffer {
    return this.slab(row).peek(this.offset(row), this.length(row));
  }

  /**
   * Moves the value out of a sparse slab.
   * @returns the bytes moved
   */
  defragment(row: VersionRow): number {
    const slab = this.#rows.word(row, narrow.slab);
    if (!this.values.isSparse(slab)) {
      return 0;
    }
    const place = this.values.add(this.peek(row));
    this.values.release(slab, place.length);
    this.#place(row, place);
    return place.length;
  }

  #setLease(row: VersionRow, id: LeaseId): void {
    const wideId: number | bigint = id;
    const isNumber = typeof wideId === 'number';
    const high = isNumber ? Math.floor(wideId / WORD) : Number(BigInt.asIntN(32, wideId >> 32n));
    // Storing a number in an Int32Array keeps its low 32 bits.
    this.#rows.setWord(row, narrow.leaseLow, isNumber ? wideId : Number(BigInt.asUintN(32, wideId)));
    this.#rows.setWord(row, narrow.leaseHigh, high);
  }

  #place(row: VersionRow, { slab, offset, length }: SlabRef): void {
    this.#rows.setWord(row, narrow.slab, slab);
    this.#rows.setWord(row, narrow.offset, offset);
    this.#rows.setWord(row, narrow.length, length);
  }
}
