import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import type { ByteString } from '../schema/keys.ts';
import type { LeaseId, Revision } from '../schema/messages.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import type { KeyRow } from './key-table.ts';
import type { Lease } from './lease-table.ts';
import { Mvcc } from './mvcc.ts';
import { NO_VERSION, type VersionRow } from './version-table.ts';

const HEAD = 1;
const KEYS = 2;
/** Keys fetched from the index at once. */
const KEYS_PER_FETCH = 256;
const LEASES_PER_CHUNK = 5_000;
/** Revisions whose changes are sorted in one step while a snapshot is loaded. */
const REVISIONS_PER_RUN = 2_048;
const NO_LEASE = 0 as LeaseId;

/**
 * Serializes the current state into chunks while writes continue. Later versions are skipped. `prune` must not run
 * meanwhile, because it would remove versions that are still needed.
 */
export class SnapshotSource {
  readonly #mvcc: Mvcc;
  readonly #revision: Revision;
  readonly #compactRevision: number;
  /** Leases not written yet. Leases are immutable. */
  readonly #leases: Lease[];
  #headTaken = false;
  /** The key at which the next fetch starts; undefined after the last key. */
  #cursor: ByteString | undefined = '';
  #keys: KeyRow[] = [];
  /** Unwritten versions of the current key, newest first. */
  #versions: VersionRow[] = [];

  constructor(mvcc: Mvcc) {
    this.#mvcc = mvcc;
    this.#revision = mvcc.revision;
    this.#compactRevision = mvcc.compactRevision;
    this.#leases = [...mvcc.leases.all()];
  }

  /**
   * The next chunk, of about `bytesMax`; undefined after the last.
   * @param writer holds the chunk; reusing a writer overwrites the previous chunk
   */
  next(bytesMax: number, writer: ByteWriter = new ByteWriter()): Buffer | undefined {
    writer.restart();
    if (!this.#headTaken || this.#leases.length > 0) return this.#head(writer);
    if (!this.#advance()) return undefined;
    writer.u8(KEYS);
    while (writer.length < bytesMax && this.#advance()) this.#writeKey(writer, bytesMax);
    return writer.finish();
  }

  /** The header chunk. It is repeated until all leases are written. */
  #head(writer: ByteWriter): Buffer {
    this.#headTaken = true;
    writer.u8(HEAD);
    writer.varint(this.#revision);
    writer.varint(this.#compactRevision);
    for (const { id, ttlSeconds } of this.#leases.splice(0, LEASES_PER_CHUNK)) {
      writer.varint(id);
      writer.varint(ttlSeconds);
    }
    return writer.finish();
  }

  /** Advances to the next version to write. @returns false at the end */
  #advance(): boolean {
    while (this.#versions.length === 0) {
      const key = this.#keys.pop();
      if (key !== undefined) this.#versions = this.#versionsOf(key);
      else if (this.#cursor === undefined) return false;
      else this.#fetchKeys(this.#cursor);
    }
    return true;
  }

  #fetchKeys(from: ByteString): void {
    const found: KeyRow[] = [];
    this.#cursor = undefined;
    this.#mvcc.index.walk(from, undefined, (key) => {
      if (found.length < KEYS_PER_FETCH) return found.push(key) > 0;
      this.#cursor = this.#mvcc.keys.name(key);
      return false;
    });
    this.#keys = found.reverse();
  }

  #versionsOf(key: KeyRow): VersionRow[] {
    const { keys, versions } = this.#mvcc;
    const found: VersionRow[] = [];
    for (let version = keys.head(key); version !== NO_VERSION; version = versions.previous(version)) {
      const modRevision = versions.modRevision(version);
      if (modRevision > this.#revision) continue;
      // Pruning is incremental, so compacted versions may still be present.
      if (modRevision < this.#compactRevision && versions.isDeleted(version)) break;
      found.push(version);
      if (modRevision <= this.#compactRevision) break;
    }
    return found;
  }

  /** Writes as many versions as fit, oldest first. The rest of the key continues in the next chunk. */
  #writeKey(writer: ByteWriter, bytesMax: number): void {
    const { keys, versions } = this.#mvcc;
    const due = this.#versions;
    let count = 0;
    for (let sizeBytes = writer.length; count < due.length && (count === 0 || sizeBytes < bytesMax); count++) {
      sizeBytes += versions.length(due[due.length - 1 - count] as VersionRow);
    }
    const key = versions.key(due[0] as VersionRow);
    writer.varint(keys.length(key));
    writer.copy(keys.bytes(key), keys.offset(key), keys.length(key));
    writer.varint(count);
    for (; count > 0; count--) {
      const version = due.pop() as VersionRow;
      writer.varint(versions.modRevision(version));
      writer.varint(versions.sub(version));
      writer.varint(versions.createRevision(version));
      writer.varint(versions.version(version));
      writer.varint(versions.lease(version));
      writer.varint(versions.length(version));
      writer.bytes(versions.peek(version));
    }
  }
}

/**
 * Builds a state from chunks: `add` all of them, call `settle` until it returns true, then use `mvcc`.
 * @throws MalformedBytes
 */
export class SnapshotSink {
  readonly mvcc: Mvcc;
  /** Uncompacted changes, bucketed by revision. Chunks are in key order, but history must be in revision order. */
  readonly #runs = new Map<number, VersionRow[]>();
  #order: number[] | undefined;
  #revision = 0 as Revision;
  #compactRevision = 0;

  constructor(files?: SlabFiles) {
    this.mvcc = new Mvcc(files);
  }

  add(chunk: Buffer): void {
    const reader = new ByteReader(chunk);
    const type = reader.u8();
    if (type === HEAD) this.#addHead(reader);
    else if (type === KEYS) while (!reader.done) this.#addKey(reader);
    else throw new MalformedBytes(`unknown snapshot chunk ${type}`);
  }

  /** Sorts one bucket into history. @returns true when the state is complete */
  settle(): boolean {
    if (this.#revision === 0) throw new MalformedBytes('snapshot without a head');
    this.#order ??= [...this.#runs.keys()].sort((a, b) => b - a);
    const next = this.#order.pop();
    if (next === undefined) {
      this.mvcc.restoreCounters(this.#revision, this.#compactRevision);
      return true;
    }
    const run = this.#runs.get(next) ?? [];
    this.#runs.delete(next);
    const { history, versions } = this.mvcc;
    run.sort((a, b) => versions.modRevision(a) - versions.modRevision(b) || versions.sub(a) - versions.sub(b));
    for (const change of run) history.push(change);
    return false;
  }

  #addHead(reader: ByteReader): void {
    this.#revision = reader.varint() as Revision;
    this.#compactRevision = reader.varint();
    while (!reader.done) this.mvcc.leases.grant(reader.wide() as LeaseId, reader.varint());
  }

  #addKey(reader: ByteReader): void {
    const { index, keys, leases, versions } = this.mvcc;
    const key = index.ensure(reader.sizedLatin1());
    // The key may continue from the previous chunk.
    const known = keys.head(key);
    let count = reader.size();
    if (count === 0) throw new MalformedBytes('key without versions');
    for (; count > 0; count--) {
      const meta = {
        modRevision: reader.varint() as Revision,
        sub: reader.varint(),
        createRevision: reader.varint() as Revision,
        version: reader.varint(),
        lease: reader.wide() as LeaseId,
      };
      const version = this.mvcc.restoreVersion(key, meta, versions.values.add(reader.sizedBytes()));
      if (meta.modRevision >= this.#compactRevision) this.#remember(meta.modRevision, version);
    }
    const newest = keys.head(key);
    leases.move(key, known === NO_VERSION ? NO_LEASE : versions.lease(known), versions.lease(newest));
  }

  #remember(revision: number, version: VersionRow): void {
    const number = Math.floor(revision / REVISIONS_PER_RUN);
    const run = this.#runs.get(number);
    if (run === undefined) this.#runs.set(number, [version]);
    else run.push(version);
  }
}
