/**
 * The directory operations that the WAL and snapshots need. Implemented by `real-disk.ts` and, for tests, by
 * `simulated/simulated-disk.ts`, which loses or tears unsynced writes.
 */
export interface Disk {
  /** The directory's path, for messages. */
  readonly path: string;
  /** Set if nothing becomes durable when the methods below say so. */
  readonly skipsSync?: true;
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
  /**
   * Writes a few bytes. They survive the end of the process once this resolves, and become durable in the background,
   * as does the file's name. The caller may change `bytes` as soon as the call returns.
   */
  writeLazily(bytes: Buffer, position: number): Promise<void>;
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

/** What an operator can do about a member that has lost data. */
export const WAYS_OUT =
  'restore its disk, or remove it from the cluster and add it again with an empty data directory. With one member, ' +
  'restore a backup, or go on without the lost writes: "wherry store recover --accept-data-loss"';

/** Data on disk is damaged, other than by a torn last write. */
export class CorruptFile extends Error {
  override readonly name = 'CorruptFile';
  /** The file and its damage, without the ways out. */
  readonly damage: string;
  /** Whether etcd panics at such damage, and so exits with 2. */
  readonly isPanic: boolean;

  /**
   * @param offset undefined if the file is missing
   * @param panic the message with which etcd panics at such damage
   */
  constructor(file: string, offset: number | undefined, problem: string, panic?: string) {
    const damage = `${file} is ${offset === undefined ? 'missing' : `corrupt at byte ${offset}`}: ${problem}`;
    const inEtcd = panic === undefined ? '' : ` (${panic})`;
    super(`${damage}${inEtcd}. This member stops rather than forget acknowledged writes: ${WAYS_OUT}`);
    this.damage = damage;
    this.isPanic = panic !== undefined;
  }
}

/** A snapshot is what the file `snap/db` is to etcd. */
export function corruptSnapshot(file: string, offset: number | undefined, problem: string): CorruptFile {
  return new CorruptFile(file, offset, problem, 'failed to recover v3 backend from snapshot');
}
