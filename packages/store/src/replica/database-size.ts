// What the quota counts. Upstream: etcd, server/storage/quota.go and backend/backend.go (Defrag).
import type { Clock } from '@wherry/daemon';
import type { Mvcc } from '../mvcc/mvcc.ts';
import type { RequestOp } from '../schema/messages.ts';
import type { Disk } from '../wal/disk.ts';
import type { Command } from './command.ts';

export interface DatabaseSize {
  readonly bytes: number;
  /** Checks a command that adds data against the quota. Like `measure`, it notes how large the database has become. */
  checkQuota(command: Command): 'fits' | 'exceeded';
  /** Called on each tick once the member has replayed its log, and no compaction is under way. */
  measure(): void;
  defragment(): Promise<void>;
  close(): Promise<void>;
}

export interface DatabaseSizeParts {
  readonly quotaBytes: number;
  readonly mvcc: () => Mvcc;
  readonly disk: Disk;
  readonly clock: Clock;
  /** The member applies no entry until the returned function is called. */
  readonly pauseApplying: () => () => void;
  readonly saveFailed: (error: unknown) => void;
}

const SIZE_FILE = 'database-size';
/** The size is saved when it has grown by this part of the quota, or by this many bytes. */
const SAVED_QUOTA_FRACTION = 1 / 256;
const UNSAVED_BYTES_MAX = 1 << 20;
/** How fast etcd 3.5 copied a database of 150 MB on a machine with two cores. */
const DEFRAGMENTED_BYTES_PER_MS = 35_000;
const VERSIONS_PER_SLICE = 2_000;
const PRUNE_STEPS = 10_000;
/** etcd's estimates of what a key and a lease need beside their own bytes. */
const PUT_OVERHEAD_BYTES = 256;
const LEASE_BYTES = 64;

/**
 * etcd's database is one file. It reuses the pages that a compaction frees, but shrinks only when a defragmentation
 * copies it, and the quota counts all of it. This store has no such file, so it keeps the size that one would have.
 */
export class FileSize implements DatabaseSize {
  readonly #parts: DatabaseSizeParts;
  #bytes: number;
  #savedBytes: number;
  #isMeasuring = false;
  #saving: Promise<void> | undefined;

  /** @param savedBytes from `readSavedSize` */
  constructor(parts: DatabaseSizeParts, savedBytes: number) {
    this.#parts = parts;
    this.#bytes = savedBytes;
    this.#savedBytes = savedBytes;
  }

  /** A replay of the log passes through sizes that a defragmentation has since undone, so it does not count. */
  get bytes(): number {
    return this.#isMeasuring ? Math.max(this.#bytes, this.#parts.mvcc().sizeBytes) : this.#bytes;
  }

  checkQuota(command: Command): 'fits' | 'exceeded' {
    this.#bytes = this.bytes;
    return this.#bytes + costBytes(command) >= this.#parts.quotaBytes ? 'exceeded' : 'fits';
  }

  measure(): void {
    this.#isMeasuring = true;
    this.#bytes = this.bytes;
    const unsavedBytesMax = Math.min(UNSAVED_BYTES_MAX, this.#parts.quotaBytes * SAVED_QUOTA_FRACTION);
    if (this.#saving === undefined && this.#bytes - this.#savedBytes >= unsavedBytesMax) {
      this.#save();
    }
  }

  /** The member takes part in Raft meanwhile, but its clients wait. */
  async defragment(): Promise<void> {
    const { mvcc, clock, pauseApplying } = this.#parts;
    const resume = pauseApplying();
    try {
      while (!mvcc().prune(PRUNE_STEPS)) {
        await clock.sleep(0);
      }
      await Promise.all([packSlabs(this.#parts), clock.sleep(mvcc().sizeBytes / DEFRAGMENTED_BYTES_PER_MS)]);
      while (this.#saving !== undefined) {
        await this.#saving;
      }
      this.#bytes = mvcc().sizeBytes;
      this.#save();
      await this.#saving;
    } finally {
      resume();
    }
  }

  async close(): Promise<void> {
    await this.#saving;
  }

  #save(): void {
    this.#savedBytes = this.#bytes;
    this.#saving = writeSize(this.#parts.disk, this.#bytes)
      .catch(this.#parts.saveFailed)
      .finally(() => {
        this.#saving = undefined;
      });
  }
}

/** The mitigation `quota-counts-live-data`: a compaction frees the quota, and a defragmentation blocks nothing. */
export class LiveDataSize implements DatabaseSize {
  readonly #parts: DatabaseSizeParts;

  constructor(parts: DatabaseSizeParts) {
    this.#parts = parts;
  }

  get bytes(): number {
    return this.#parts.mvcc().sizeBytes;
  }

  checkQuota(): 'fits' | 'exceeded' {
    return this.bytes >= this.#parts.quotaBytes ? 'exceeded' : 'fits';
  }

  measure(): void {}

  defragment(): Promise<void> {
    return packSlabs(this.#parts);
  }

  async close(): Promise<void> {}
}

/** Returns 0 if no size was saved or the file is malformed, since the size is measured again anyway. */
export async function readSavedSize(disk: Disk): Promise<number> {
  if (!(await disk.list()).includes(SIZE_FILE)) {
    return 0;
  }
  const text = (await disk.read(SIZE_FILE)).toString();
  return /^\d{1,15}\n$/.test(text) ? Number(text) : 0;
}

async function writeSize(disk: Disk, sizeBytes: number): Promise<void> {
  const temporary = `${SIZE_FILE}.tmp`;
  const file = await disk.open(temporary);
  try {
    await file.truncate(0);
    await file.write(Buffer.from(`${sizeBytes}\n`), 0);
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.rename(temporary, SIZE_FILE);
  await disk.syncDirectory();
}

async function packSlabs({ mvcc, clock }: DatabaseSizeParts): Promise<void> {
  while (!mvcc().defragment(VERSIONS_PER_SLICE)) {
    await clock.sleep(0);
  }
}

function costBytes(command: Command | RequestOp): number {
  if (command.kind === 'leaseGrant') {
    return LEASE_BYTES;
  }
  if (command.kind === 'put') {
    return PUT_OVERHEAD_BYTES + command.request.key.length + command.request.value.length;
  }
  if (command.kind !== 'txn') {
    return 0;
  }
  const { success = [], failure = [] } = command.request;
  const sum = (operations: readonly RequestOp[]) => operations.reduce((total, each) => total + costBytes(each), 0);
  return Math.max(sum(success), sum(failure));
}
