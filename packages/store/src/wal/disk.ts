/**
 * The directory operations that the WAL and snapshots need. Implemented by `real-disk.ts` and, for tests, by
 * `simulated/simulated-disk.ts`, which loses or tears unsynced writes.
 */
export interface Disk {
  /** The directory's path, for messages. */
  readonly path: string;
  list(): Promise<readonly string[]>;
  /** @throws when the file does not exist */
  read(name: string): Promise<Buffer>;
  /** Creates the file if it does not exist. */
  open(name: string): Promise<DiskFile>;
  /** Atomically replaces `to`. Durable after `syncDirectory`. */
  rename(from: string, to: string): Promise<void>;
  remove(name: string): Promise<void>;
  /** Makes creations, renames and removals durable. */
  syncDirectory(): Promise<void>;
  /** Free space on the file system. Other processes may use it up at any time. */
  freeBytes(): Promise<number>;
}

export interface DiskFile {
  /** Returns fewer than `sizeBytes` only at the end of the file. */
  read(position: number, sizeBytes: number): Promise<Buffer>;
  size(): Promise<number>;
  /**
   * The data is durable when this resolves. A failure is fatal, because the state on disk is then unknown.
   * @param mayBlock allows waiting for the disk on the calling thread
   */
  writeDurably(bytes: Buffer, position: number, mayBlock?: boolean): Promise<void>;
  /** Writes at a position; durable only after `sync`. */
  write(bytes: Buffer, position: number): Promise<void>;
  sync(): Promise<void>;
  truncate(sizeBytes: number): Promise<void>;
  close(): Promise<void>;
}

/** Whether a write failed for lack of space. Earlier data is intact. */
export function isDiskFull(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'ENOSPC' || code === 'EDQUOT';
}

/** Whether the disk itself failed. Its content is then unknown, so the caller must not retry. */
export function isDiskBroken(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'EIO' || code === 'EROFS';
}

/** Data on disk is damaged, other than by a torn last write. */
export class CorruptFile extends Error {
  override readonly name = 'CorruptFile';

  constructor(file: string, offset: number, problem: string) {
    super(
      `${file} is corrupt at byte ${offset}: ${problem}. ` +
        'This member stops rather than forget acknowledged writes: restore its disk, or remove it from the cluster and ' +
        'add it again with an empty data directory (with one member: restore a backup)',
    );
  }
}
