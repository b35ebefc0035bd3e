import type { Mvcc } from '../../mvcc/mvcc.ts';
import { RevisionWalk } from '../../mvcc/revision-walk.ts';
import { sha256 } from '../../wal/checksums.ts';
import {
  BUCKETS,
  KEY_BUCKET,
  keyBytesOf,
  keyOf,
  LEASE_BUCKET,
  leaseItem,
  MEMBERS_BUCKET,
  META_BUCKET,
  memberItem,
  metaKeys,
  revisionKey,
  type StoredMember,
  storedBytesOf,
  storedForm,
  uint64,
} from './etcd-layout.ts';
import { BoltWriter, type BucketSource } from './writer.ts';

/** Size of the SHA-256 that etcd appends to a snapshot file. */
export const CHECKSUM_BYTES = 32;
/** Keys or changes collected per event loop iteration: about a millisecond. */
const COLLECT_PER_SLICE = 2000;

export interface BackupMeta {
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly members: readonly StoredMember[];
}

/**
 * The current state as an etcd snapshot: a bbolt file and its checksum. It pins its versions in memory until disposed.
 */
export class Backup implements Disposable {
  readonly revision: number;
  readonly #walk: RevisionWalk;
  readonly #writer: BoltWriter;

  /**
   * Collects and measures the state. Later writes are not included.
   * @param yieldToLoop called between steps; a rejection aborts the backup
   */
  static async take(mvcc: Mvcc, meta: BackupMeta, yieldToLoop: () => Promise<void>): Promise<Backup> {
    const leases = [...mvcc.leases.all()].map(({ id, ttlSeconds }) => ({ id, ttlSeconds }));
    const walk = new RevisionWalk(mvcc);
    try {
      while (!walk.collect(COLLECT_PER_SLICE)) {
        await yieldToLoop();
      }
      const writer = new BoltWriter(buckets(walk, leases.map(leaseItem), meta));
      for (const _ of writer.measure()) {
        await yieldToLoop();
      }
      return new Backup(walk, writer);
    } catch (error) {
      walk[Symbol.dispose]();
      throw error;
    }
  }

  private constructor(walk: RevisionWalk, writer: BoltWriter) {
    this.revision = walk.revision;
    this.#walk = walk;
    this.#writer = writer;
  }

  [Symbol.dispose](): void {
    this.#walk[Symbol.dispose]();
  }

  get sizeBytes(): number {
    return this.#writer.sizeBytes + CHECKSUM_BYTES;
  }

  /** Yields the file; iterate once. Each chunk takes about a millisecond and is overwritten by the next. */
  *chunks(): Generator<Buffer> {
    const hash = sha256();
    for (const chunk of this.#writer.write()) {
      hash.update(chunk);
      yield chunk;
    }
    yield hash.digest();
  }
}

type Item = readonly [Buffer, Buffer];

function buckets(walk: RevisionWalk, leases: readonly Item[], meta: BackupMeta): BucketSource[] {
  const small: Readonly<Record<string, readonly Item[]>> = {
    [LEASE_BUCKET]: leases,
    [MEMBERS_BUCKET]: meta.members.map(memberItem),
    [META_BUCKET]: metaItems(walk.compactRevision, meta),
  };
  return [...BUCKETS].sort().map((name) => {
    if (name !== KEY_BUCKET) {
      return smallBucket(name, small[name] ?? []);
    }
    return {
      name,
      *sizes() {
        for (const version of walk.versions()) {
          yield [keyBytesOf(version), storedBytesOf(version)] as const;
        }
      },
      *items() {
        for (const version of walk.versions()) {
          yield [keyOf(version), storedForm(version)] as const;
        }
      },
    };
  });
}

function smallBucket(name: string, items: readonly Item[]): BucketSource {
  const sorted = [...items].sort(([a], [b]) => a.compare(b));
  return { name, items: () => sorted, sizes: () => sorted.map(([key, value]) => [key.length, value.length] as const) };
}

function metaItems(compactRevision: number, { raftIndex, raftTerm }: BackupMeta): Item[] {
  const compacted = revisionKey({ main: compactRevision, sub: 0, tombstone: false });
  return [
    [Buffer.from(metaKeys.consistentIndex), uint64(raftIndex)],
    [Buffer.from(metaKeys.term), uint64(raftTerm)],
    ...(compactRevision === 0
      ? []
      : ([
          [Buffer.from(metaKeys.finishedCompact), compacted],
          [Buffer.from(metaKeys.scheduledCompact), compacted],
        ] as const)),
  ];
}
