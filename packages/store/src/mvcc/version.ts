import type { KeyValue, LeaseId, Revision } from '../schema/messages.ts';
import type { Slab } from '../slabs/slab.ts';
import type { KeyTable } from './key-table.ts';
import type { VersionRow } from './rows.ts';
import type { VersionTable } from './version-table.ts';

/** Bytes that a version costs beyond its key and value: its rows, and its entries in the index and history. */
export const VERSION_OVERHEAD_BYTES = 128;

/**
 * An immutable copy of a version's row. Key and value are read from their slabs on demand. To keep a version beyond the
 * next step of compaction or defragmentation, call `detach`.
 */
export class Version implements KeyValue {
  readonly modRevision: Revision;
  /** Position among the changes of its revision. */
  readonly sub: number;
  readonly createRevision: Revision;
  readonly version: number;
  readonly lease: LeaseId;
  /** Length of the value in bytes. */
  readonly length: number;
  readonly keyLength: number;
  readonly #keyBytes: Buffer;
  readonly #keyOffset: number;
  readonly #slab: Slab;
  readonly #offset: number;
  #value: Buffer | undefined;

  constructor(keys: KeyTable, versions: VersionTable, row: VersionRow) {
    const key = versions.key(row);
    this.modRevision = versions.modRevision(row);
    this.sub = versions.sub(row);
    this.createRevision = versions.createRevision(row);
    this.version = versions.version(row);
    this.lease = versions.lease(row);
    this.length = versions.length(row);
    this.keyLength = keys.length(key);
    this.#keyBytes = keys.bytes(key);
    this.#keyOffset = keys.offset(key);
    this.#slab = versions.slab(row);
    this.#offset = versions.offset(row);
  }

  get deleted(): boolean {
    return this.version === 0;
  }

  get key(): Buffer {
    return this.#keyBytes.subarray(this.#keyOffset, this.#keyOffset + this.keyLength);
  }

  get value(): Buffer {
    this.#value ??= this.#slab.read(this.#offset, this.length);
    return this.#value;
  }

  /** Reads the value now if its slab may become unreadable. */
  detach(): this {
    if (!this.#slab.isResident) {
      this.#value = this.value;
    }
    return this;
  }
}
