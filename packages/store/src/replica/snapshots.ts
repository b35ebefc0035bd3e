import type { Clock, Logger } from '@wherry/daemon';
import { ByteWriter } from '@wherry/formats';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { SnapshotSource } from '../mvcc/snapshot.ts';
import type { LogIndex, SnapshotMeta } from '../raft/types.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import { type Disk, isDiskFull } from '../wal/disk.ts';
import type { WalIdentity } from '../wal/recovery.ts';
import { removeOldSnapshots, SnapshotWriter } from '../wal/snapshot-file.ts';
import { SnapshotReader } from '../wal/snapshot-reader.ts';
import type { Wal } from '../wal/wal.ts';
import type { ClusterState } from './cluster-state.ts';
import { clusterChunk, StateSink } from './state-chunks.ts';

/** Bytes serialized per event loop iteration: less than a millisecond of work. */
const CHUNK_BYTES = 256 << 10;
/** WAL size that counts like `snapshotCount` entries. */
const LOG_BYTES_DUE = 128 << 20;
/** A snapshot's cost grows with the state, so it waits until the WAL reaches 1/STATE_FRACTION of the state's size. */
const STATE_FRACTION = 4;
/** On a full disk, a snapshot is retried when the state has shrunk to this fraction, or after a delay. */
const RETRY_SIZE_FRACTION = 0.9;
const RETRY_MS_MIN = 10_000;
/** The delay is at least this multiple of the last attempt's duration, so that retries do not saturate the disk. */
const RETRY_DURATION_FACTOR = 10;

export interface SnapshotPolicy {
  /** Entries applied between snapshots (etcd's --snapshot-count). */
  readonly snapshotCount: number;
}

/** The replicated state. */
export interface State {
  readonly mvcc: Mvcc;
  readonly cluster: ClusterState;
}

export interface ReceivedState {
  readonly mvcc: Mvcc;
  /** Undefined if no chunk of the snapshot has it. */
  readonly cluster: ClusterState | undefined;
}

/** Writes, opens and receives snapshot files, at most one of each at a time. */
export class Snapshots {
  readonly #disk: Disk;
  readonly #files: SlabFiles | undefined;
  readonly #wal: Wal;
  readonly #identity: WalIdentity;
  readonly #policy: SnapshotPolicy;
  readonly #clock: Clock;
  readonly #logger: Logger;
  #last: LogIndex;
  #taking = false;
  #receiving = false;
  /** When to retry, if the disk was full at the last attempt. */
  #diskFullRetry: { readonly stateBytes: number; readonly retryAtMs: number } | undefined;

  constructor(
    parts: { disk: Disk; files?: SlabFiles | undefined; wal: Wal; identity: WalIdentity; clock: Clock; logger: Logger },
    policy: SnapshotPolicy,
    last: LogIndex,
  ) {
    this.#disk = parts.disk;
    this.#files = parts.files;
    this.#wal = parts.wal;
    this.#identity = parts.identity;
    this.#clock = parts.clock;
    this.#logger = parts.logger;
    this.#policy = policy;
    this.#last = last;
  }

  get taking(): boolean {
    return this.#taking;
  }

  /** The index of the newest snapshot. */
  get last(): LogIndex {
    return this.#last;
  }

  /** @param isAwaited a new member needs it */
  isDue(applied: LogIndex, stateBytes: number, isAwaited = false): boolean {
    if (this.#taking || this.#receiving || applied <= this.#last) {
      return false;
    }
    if (this.#diskFullRetry !== undefined) {
      const { stateBytes: before, retryAtMs } = this.#diskFullRetry;
      return stateBytes < before * RETRY_SIZE_FRACTION || this.#clock.monotonicMs() >= retryAtMs;
    }
    // A snapshot frees space, because the WAL segments before it can be deleted.
    if (this.#wal.full || isAwaited) {
      return true;
    }
    const logBytes = this.#wal.bytesSinceSnapshot;
    const isLong = applied - this.#last >= this.#policy.snapshotCount || logBytes >= LOG_BYTES_DUE;
    return isLong && logBytes >= stateBytes / STATE_FRACTION;
  }

  /**
   * Writes the current state while writes continue, then deletes the WAL segments it covers.
   * @returns false, with nothing changed, if the disk is full
   */
  async take(state: State, meta: SnapshotMeta, signal: AbortSignal): Promise<boolean> {
    this.#taking = true;
    const startedMs = this.#clock.monotonicMs();
    const source = new SnapshotSource(state.mvcc);
    // Encode the cluster state now, before it can change.
    const cluster = clusterChunk(state.cluster);
    const writer = new SnapshotWriter(this.#disk, this.#identity, meta);
    let sizeBytes = 0;
    try {
      await writer.write(cluster);
      // Reuse one buffer; allocating one per chunk would trigger constant garbage collection.
      const buffer = new ByteWriter();
      const next = () => source.next(CHUNK_BYTES, buffer);
      for (let chunk = next(); chunk !== undefined; chunk = next()) {
        if (signal.aborted) {
          await writer.abandon();
          return true;
        }
        sizeBytes += chunk.length;
        await writer.write(chunk);
      }
      await writer.finish();
      this.#last = meta.index;
    } catch (error) {
      if (!isDiskFull(error)) {
        throw error;
      }
      await writer.abandon();
      this.#diskFullRetry = this.#planRetry(state, startedMs);
      this.#logger.warn({ err: error, index: meta.index, sizeBytes }, 'no disk space for a snapshot');
      return false;
    } finally {
      this.#taking = false;
      source[Symbol.dispose]();
    }
    this.#diskFullRetry = this.#wal.full ? this.#planRetry(state, startedMs) : undefined;
    await this.#wal.snapshotTaken(meta.index);
    await removeOldSnapshots(this.#disk);
    const tookMs = Math.round(this.#clock.monotonicMs() - startedMs);
    this.#logger.info({ index: meta.index, sizeBytes, tookMs }, 'snapshot taken');
    return true;
  }

  #planRetry({ mvcc }: State, startedMs: number) {
    const nowMs = this.#clock.monotonicMs();
    const waitMs = Math.max(RETRY_MS_MIN, RETRY_DURATION_FACTOR * (nowMs - startedMs));
    return { stateBytes: mvcc.sizeBytes, retryAtMs: nowMs + waitMs };
  }

  /** Opens the newest snapshot to send it to a follower. The caller must close it. */
  open(): Promise<SnapshotReader | undefined> {
    return SnapshotReader.openNewest(this.#disk, this.#identity);
  }

  /** Stores a leader's snapshot and returns its state once the file is durable. */
  async receive(meta: SnapshotMeta, chunks: AsyncIterable<Buffer>): Promise<ReceivedState> {
    if (this.#receiving) {
      throw new Error(`Cannot receive snapshot ${meta.index}: another one is arriving`);
    }
    this.#receiving = true;
    const writer = new SnapshotWriter(this.#disk, this.#identity, meta, 'received.tmp');
    const sink = new StateSink(this.#files);
    try {
      for await (const chunk of chunks) {
        sink.add(chunk);
        await writer.write(chunk);
      }
      while (!sink.settle()) {
        await this.#clock.sleep(0);
      }
      await writer.finish();
      return { mvcc: sink.mvcc, cluster: sink.cluster };
    } catch (error) {
      sink.mvcc.discard();
      await writer.abandon();
      throw error;
    } finally {
      this.#receiving = false;
    }
  }

  /** Deletes the files that an installed snapshot makes obsolete. */
  async installed(meta: SnapshotMeta): Promise<void> {
    this.#last = meta.index;
    await this.#wal.snapshotTaken(meta.index);
    await removeOldSnapshots(this.#disk);
  }
}
