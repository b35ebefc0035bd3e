import type { KeyValue, LeaseId, Revision } from '../schema/messages.ts';
import type { KeyTable } from './key-table.ts';
import type { VersionRow, VersionTable } from './version-table.ts';

/** Bytes that a version costs beyond its key and value: its rows, and its entries in the index and history. */
export const VERSION_OVERHEAD_BYTES = 128;

/**
 * An immutable copy of a version's row that stays valid after compaction. Key and value are lazy views into their
 * slabs.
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
  readonly #bytes: Buffer;
  readonly #offset: number;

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
    this.#bytes = versions.bytes(row);
    this.#offset = versions.offset(row);
  }

  get deleted(): boolean {
    return this.version === 0;
  }

  get key(): Buffer {
    return this.#keyBytes.subarray(this.#keyOffset, this.#keyOffset + this.keyLength);
  }

  get value(): Buffer {
    return this.#bytes.subarray(this.#offset, this.#offset + this.length);
  }
}
