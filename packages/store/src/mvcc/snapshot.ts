// The key-value state as the chunks of a snapshot. `wal/snapshot-file.ts` frames them in a file, after the chunk of
// type 3, which `replica/state-chunks.ts` makes of the cluster state.
//
// A chunk begins with a byte for its type. Numbers are protobuf's varints, and `bytes` is a length and that many bytes.
// Lists marked with * end with the chunk.
//
//   head chunk  1, revision, compactRevision, lease*
//   lease       id, ttlSeconds
//   keys chunk  2, key*
//   key         name: bytes, count, and that many versions
//   version     modRevision, sub, createRevision, version, lease, value: bytes
//
// All head chunks come before the keys, and have the same two revisions. `sub` is the place of a change within its
// revision. A tombstone is a version whose `version` is 0. A key may appear many times, with its versions from old to new.
import { ByteReader, ByteWriter, MalformedBytes } from '@wherry/formats';
import type { LeaseId, Revision } from '../schema/messages.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import type { Lease } from './lease-table.ts';
import { Mvcc } from './mvcc.ts';
import { RevisionWalk } from './revision-walk.ts';
import type { VersionRow } from './rows.ts';
import { NO_VERSION } from './version-table.ts';

const HEAD = 1;
const KEYS = 2;
/** Keys or changes that one call of `next` collects: about a millisecond. */
const COLLECTED_PER_CHUNK = 4_000;
const LEASES_PER_CHUNK = 5_000;
/** Revisions whose changes are sorted in one step while a snapshot is loaded. */
const REVISIONS_PER_RUN = 2_048;
const NO_LEASE = 0 as LeaseId;

/**
 * Serializes the current state into chunks while writes continue. Versions are written in revision order, which is
 * the order of their values in the slabs' files: in key order each value was a read of its own, or a seek.
 */
export class SnapshotSource implements Disposable {
  readonly #mvcc: Mvcc;
  readonly #walk: RevisionWalk;
  /** Leases not written yet. Leases are immutable. */
  readonly #leases: Lease[];
  /** Undefined until the walk has collected its rows. */
  #rows: Iterator<VersionRow, undefined> | undefined;

  constructor(mvcc: Mvcc) {
    this.#mvcc = mvcc;
    this.#walk = new RevisionWalk(mvcc);
    this.#leases = [...mvcc.leases.all()];
  }

  /**
   * The next chunk, of about `bytesMax`; undefined after the last.
   * @param writer holds the chunk; reusing a writer overwrites the previous chunk
   */
  next(bytesMax: number, writer: ByteWriter = new ByteWriter()): Buffer | undefined {
    writer.restart();
    if (this.#rows === undefined || this.#leases.length > 0) {
      return this.#head(writer);
    }
    writer.u8(KEYS);
    const emptyBytes = writer.length;
    do {
      const { value: version } = this.#rows.next();
      if (version === undefined) {
        break;
      }
      this.#writeVersion(writer, version);
    } while (writer.length < bytesMax);
    return writer.length === emptyBytes ? undefined : writer.finish();
  }

  [Symbol.dispose](): void {
    this.#walk[Symbol.dispose]();
  }

  /** The header chunk. It is repeated until the rows are collected and all leases are written. */
  #head(writer: ByteWriter): Buffer {
    const walk = this.#walk;
    if (this.#rows === undefined && walk.collect(COLLECTED_PER_CHUNK)) {
      this.#rows = walk.rows();
    }
    writer.u8(HEAD);
    writer.varint(walk.revision);
    writer.varint(walk.compactRevision);
    for (const { id, ttlSeconds } of this.#leases.splice(0, LEASES_PER_CHUNK)) {
      writer.varint(id);
      writer.varint(ttlSeconds);
    }
    return writer.finish();
  }

  #writeVersion(writer: ByteWriter, version: VersionRow): void {
    const { keys, versions } = this.#mvcc;
    const key = versions.key(version);
    writer.varint(keys.length(key));
    writer.copy(keys.bytes(key), keys.offset(key), keys.length(key));
    // The format allows several versions after one key.
    writer.varint(1);
    writer.varint(versions.modRevision(version));
    writer.varint(versions.sub(version));
    writer.varint(versions.createRevision(version));
    writer.varint(versions.version(version));
    writer.varint(versions.lease(version));
    writer.varint(versions.length(version));
    writer.bytes(versions.peek(version));
  }
}

/**
 * Builds a state from chunks: `add` all of them, call `settle` until it returns true, then use `mvcc`.
 * @throws MalformedBytes
 */
export class SnapshotSink {
  readonly mvcc: Mvcc;
  /** Uncompacted changes, bucketed by revision. Chunks may be in key order, but history must be in revision order. */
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
    if (type === HEAD) {
      this.#addHead(reader);
    } else if (type === KEYS) {
      while (!reader.done) {
        this.#addKey(reader);
      }
    } else {
      throw new MalformedBytes(`unknown snapshot chunk ${type}`);
    }
  }

  /**
   * Sorts one bucket into history.
   * @returns true when the state is complete
   */
  settle(): boolean {
    if (this.#revision === 0) {
      throw new MalformedBytes('snapshot without a head');
    }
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
    for (const change of run) {
      history.push(change);
    }
    return false;
  }

  #addHead(reader: ByteReader): void {
    this.#revision = reader.varint() as Revision;
    this.#compactRevision = reader.varint();
    while (!reader.done) {
      this.mvcc.leases.grant(reader.wide() as LeaseId, reader.varint());
    }
  }

  #addKey(reader: ByteReader): void {
    const { index, keys, leases, versions } = this.mvcc;
    const key = index.ensure(reader.sizedLatin1());
    // The key may have appeared before, with older versions.
    const known = keys.head(key);
    let count = reader.size();
    if (count === 0) {
      throw new MalformedBytes('key without versions');
    }
    for (; count > 0; count--) {
      const meta = {
        modRevision: reader.varint() as Revision,
        sub: reader.varint(),
        createRevision: reader.varint() as Revision,
        version: reader.varint(),
        lease: reader.wide() as LeaseId,
      };
      const version = this.mvcc.restoreVersion(key, meta, versions.values.add(reader.sizedBytes()));
      if (meta.modRevision >= this.#compactRevision) {
        this.#remember(meta.modRevision, version);
      }
    }
    const newest = keys.head(key);
    leases.move(key, known === NO_VERSION ? NO_LEASE : versions.lease(known), versions.lease(newest));
  }

  #remember(revision: number, version: VersionRow): void {
    const number = Math.floor(revision / REVISIONS_PER_RUN);
    const run = this.#runs.get(number);
    if (run === undefined) {
      this.#runs.set(number, [version]);
    } else {
      run.push(version);
    }
  }
}
