import { ByteReader, MalformedBytes } from '@wherry/formats';
import { CHECKSUM_BYTES } from '../etcd/bolt/backup.ts';
import {
  ALARM_BUCKET,
  AUTH_BUCKET,
  KEY_BUCKET,
  LEASE_BUCKET,
  META_BUCKET,
  metaKeys,
  parseAlarm,
  parseLease,
  parseRevisionKey,
  readUint64,
} from '../etcd/bolt/etcd-layout.ts';
import { BoltFile, type ReadAt } from '../etcd/bolt/reader.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { Rebuild } from '../mvcc/rebuild.ts';
import type { RaisedAlarm } from '../replica/cluster-state.ts';
import { keyValue } from '../schema/kv-codecs.ts';
import type { KeyValue } from '../schema/messages.ts';
import { sha256 } from '../wal/checksums.ts';
import { crc32c } from '../wal/crc32c.ts';
import type { OperatorMachine, ReadableFile } from './machine.ts';

/** As in etcd, a file has a checksum if its size exceeds a multiple of this by exactly the checksum's size. */
const SECTOR_BYTES = 512;
const BLOCK_BYTES = 256 << 10;
const BLOCKS_KEPT = 32;

/** The output of etcd's `snapshot status`. */
export interface BackupStatus {
  /** CRC32C over all bucket names and items. */
  readonly hash: number;
  readonly revision: number;
  /** Items of all buckets. */
  readonly totalKey: number;
  readonly totalSize: number;
}

/** What etcd's backend holds beside keys and leases. */
export interface ServerState {
  /** The index of the last Raft entry that was applied to it. */
  readonly consistentIndex: number | undefined;
  readonly isAuthEnabled: boolean;
  readonly alarms: readonly RaisedAlarm[];
}

/**
 * A snapshot file of etcd or this store: bbolt data, followed by a checksum unless it was copied from a data directory.
 */
export class BackupFile implements AsyncDisposable {
  readonly #handle: ReadableFile;
  readonly #path: string;
  readonly #bolt: BoltFile;

  /**
   * @param skipHashCheck accept a missing or wrong checksum
   * @throws Error naming the file if it is invalid or damaged
   */
  static async open(machine: OperatorMachine, path: string, skipHashCheck: boolean): Promise<BackupFile> {
    const handle = await machine.openFile(path);
    try {
      if (!skipHashCheck) {
        await verifyChecksum(handle, path);
      }
      return new BackupFile(handle, path, await withPathInErrors(path, () => BoltFile.open(readAhead(handle))));
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  private constructor(handle: ReadableFile, path: string, bolt: BoltFile) {
    this.#handle = handle;
    this.#path = path;
    this.#bolt = bolt;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#handle.close();
  }

  status(): Promise<BackupStatus> {
    return withPathInErrors(this.#path, async () => {
      let hash = 0;
      let totalKey = 0;
      let revision = 0;
      for (const bucket of this.#bolt.bucketNames) {
        hash = crc32c(Buffer.from(bucket), undefined, undefined, hash);
        for await (const [key, value] of this.#bolt.items(bucket)) {
          hash = crc32c(value, undefined, undefined, crc32c(key, undefined, undefined, hash));
          totalKey++;
          if (bucket === KEY_BUCKET) {
            revision = parseRevisionKey(key).main;
          }
        }
      }
      return { hash, revision, totalKey, totalSize: this.#bolt.sizeBytes };
    });
  }

  /**
   * Loads the state.
   * @param bumpRevisions see `Rebuild.finish`
   * @param onChange sees every version, oldest first; that of a deletion has an empty value
   */
  restore(bumpRevisions: number, onChange?: (kv: KeyValue) => void): Promise<Mvcc> {
    return withPathInErrors(this.#path, async () => {
      if (!this.#bolt.bucketNames.includes(KEY_BUCKET)) {
        throw new MalformedBytes(`it has no bucket "${KEY_BUCKET}": it is not etcd's`);
      }
      const rebuild = new Rebuild();
      for await (const [, value] of this.#bolt.items(LEASE_BUCKET)) {
        const { id, ttlSeconds } = parseLease(value);
        rebuild.lease(id, ttlSeconds);
      }
      let bumpedTo = 0;
      for await (const [key, value] of this.#bolt.items(KEY_BUCKET)) {
        const { main: revision, sub, tombstone: deleted } = parseRevisionKey(key);
        // etcdutl's --bump-revision adds an item without a value.
        if (value.length === 0) {
          bumpedTo = revision;
          continue;
        }
        const kv = keyValue.read(new ByteReader(value));
        const problem = rebuild.change({ revision, sub, deleted, kv });
        if (problem !== undefined) {
          throw new MalformedBytes(problem);
        }
        onChange?.(kv);
      }
      const compactRevision = await this.#compactRevision();
      // A bump is always marked compacted, which also raises the revision. Any other empty item is damage.
      if (bumpedTo > compactRevision) {
        throw new MalformedBytes(`change ${bumpedTo} has no key`);
      }
      return rebuild.finish(compactRevision, bumpRevisions);
    });
  }

  serverState(): Promise<ServerState> {
    return withPathInErrors(this.#path, async () => {
      const alarms: RaisedAlarm[] = [];
      for await (const [key] of this.#bolt.items(ALARM_BUCKET)) {
        alarms.push(parseAlarm(key));
      }
      const index = await this.#find(META_BUCKET, metaKeys.consistentIndex);
      return {
        consistentIndex: index?.length === 8 ? readUint64(index, 0) : undefined,
        isAuthEnabled: (await this.#find(AUTH_BUCKET, 'authEnabled'))?.[0] === 1,
        alarms,
      };
    });
  }

  async #find(bucket: string, name: string): Promise<Buffer | undefined> {
    for await (const [key, value] of this.#bolt.items(bucket)) {
      if (key.toString() === name) {
        return value;
      }
    }
    return undefined;
  }

  /** A scheduled but unfinished compaction is completed by the restore. */
  async #compactRevision(): Promise<number> {
    let compacted = 0;
    for await (const [key, value] of this.#bolt.items(META_BUCKET)) {
      const name = key.toString();
      if (name !== metaKeys.finishedCompact && name !== metaKeys.scheduledCompact) {
        continue;
      }
      compacted = Math.max(compacted, parseRevisionKey(value).main);
    }
    return compacted;
  }
}

export async function withPathInErrors<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof MalformedBytes)) {
      throw error;
    }
    throw new Error(`Cannot read ${path} in etcd's format: ${error.message}`, { cause: error });
  }
}

async function verifyChecksum(handle: ReadableFile, path: string): Promise<void> {
  const size = await handle.size();
  if (size % SECTOR_BYTES !== CHECKSUM_BYTES) {
    throw new Error(
      `Cannot trust ${path}: it has no checksum at its end. If it was copied from a data directory rather than saved ` +
        'as a snapshot, add --skip-hash-check',
    );
  }
  const end = size - CHECKSUM_BYTES;
  const hash = sha256();
  for (let position = 0; position < end;) {
    const block = await handle.read(position, Math.min(BLOCK_BYTES, end - position));
    if (block.length === 0) {
      throw new Error(`Cannot read ${path}: it became shorter meanwhile`);
    }
    hash.update(block);
    position += block.length;
  }
  const written = await handle.read(end, CHECKSUM_BYTES);
  if (!hash.digest().equals(written)) {
    throw new Error(
      `Cannot trust ${path}: it is not what its checksum was made of. It is damaged, take another backup`,
    );
  }
}

/** Reads through a cache of large blocks, because pages are small and mostly adjacent. */
function readAhead(handle: ReadableFile): ReadAt {
  const blocks = new Map<number, Buffer>();
  const block = async (index: number): Promise<Buffer> => {
    const kept = blocks.get(index);
    if (kept !== undefined) {
      return kept;
    }
    const bytes = await handle.read(index * BLOCK_BYTES, BLOCK_BYTES);
    const [oldest] = blocks.keys();
    if (blocks.size >= BLOCKS_KEPT && oldest !== undefined) {
      blocks.delete(oldest);
    }
    blocks.set(index, bytes);
    return bytes;
  };
  return async (position, length) => {
    const first = Math.floor(position / BLOCK_BYTES);
    const last = Math.floor((position + length - 1) / BLOCK_BYTES);
    const parts: Buffer[] = [];
    for (let index = first; index <= last; index++) {
      parts.push(await block(index));
    }
    const start = position - first * BLOCK_BYTES;
    const all = parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts);
    return all.subarray(start, start + length);
  };
}
