import type { Disk, DiskFile } from '../wal/disk.ts';
import { SimulatedFile } from './simulated-file.ts';

type DirectoryChange = (files: Map<string, SimulatedFile>) => void;

export interface SimulatedDiskOptions {
  /** Uniform in [0, 1); decides how much of a write survives a crash. */
  readonly random: () => number;
  /**
   * Called for each durable write; resolves when the disk is done.
   * @default at once
   */
  readonly delay?: () => Promise<void>;
  /** Called before each modifying operation, so that a test can crash there. */
  readonly onOperation?: () => void;
}

class DiskIsFull extends Error {
  readonly code = 'ENOSPC';
}

/**
 * An in-memory directory with the worst behaviour that a disk may have. After `crash`, unsynced writes and directory
 * changes are kept, lost or torn. It can also fill up, fail an fsync, flip bits and lose the end of a file.
 */
export class SimulatedDisk implements Disk {
  readonly path = 'simulated';
  /** Number of upcoming syncs that fail. As on Linux, their pages then count as clean although they are not durable. */
  failingSyncs = 0;
  /** The directory as processes see it. */
  #files = new Map<string, SimulatedFile>();
  /** The directory at its last sync; `#changes` holds the later changes, oldest first. */
  #durable = new Map<string, SimulatedFile>();
  #changes: DirectoryChange[] = [];
  #options: SimulatedDiskOptions;
  /** Total capacity. A write that exceeds it is done partly and fails. */
  capacityBytes = Number.POSITIVE_INFINITY;
  /** Incremented when the process dies, which invalidates its file handles. */
  #incarnation = 0;

  constructor(options: SimulatedDiskOptions) {
    this.#options = options;
  }

  async list(): Promise<readonly string[]> {
    return [...this.#files.keys()];
  }

  async read(name: string): Promise<Buffer> {
    return this.#file(name).read();
  }

  async open(name: string): Promise<DiskFile> {
    if (!this.#files.has(name)) {
      const made = new SimulatedFile();
      this.#change((files) => files.set(name, made));
    }
    const file = this.#file(name);
    const incarnation = this.#incarnation;
    const write = (bytes: Buffer, position: number): void => {
      if (!this.#begins(incarnation)) {
        return;
      }
      const growth = position + bytes.length - file.sizeBytes;
      const missing = growth > 0 ? Math.max(0, growth - this.#freeBytes) : 0;
      file.write(missing > 0 ? bytes.subarray(0, Math.max(0, bytes.length - missing)) : bytes, position);
      if (missing > 0) {
        throw new DiskIsFull('ENOSPC: no space left on device, write');
      }
    };
    const sync = async (): Promise<void> => {
      const covered = file.unsynced;
      await this.#flush(incarnation, `sync "${name}"`, () => file.forget(covered));
      file.synced(covered);
    };
    return {
      read: async (position, sizeBytes) => file.read(position, sizeBytes),
      size: async () => file.sizeBytes,
      writeDurably: async (bytes, position) => {
        write(bytes, position);
        await sync();
      },
      write: async (bytes, position) => write(bytes, position),
      writeLazily: async (bytes, position) => {
        write(bytes, position);
        file.mergeOverwrites();
      },
      sync,
      truncate: async (sizeBytes) => {
        if (this.#begins(incarnation)) {
          file.truncate(sizeBytes);
        }
      },
      close: async () => undefined,
    };
  }

  async rename(from: string, to: string): Promise<void> {
    const file = this.#file(from);
    this.#change((files) => {
      files.delete(from);
      files.set(to, file);
    });
  }

  async remove(name: string): Promise<void> {
    this.#change((files) => files.delete(name));
  }

  async freeBytes(): Promise<number> {
    return this.#freeBytes;
  }

  async syncDirectory(): Promise<void> {
    const count = this.#changes.length;
    await this.#flush(this.#incarnation, 'sync the directory', () => undefined);
    for (const change of this.#changes.splice(0, count)) {
      change(this.#durable);
    }
  }

  /** The directory as seen by one process. After that process dies, its operations never complete. */
  mount(options: Omit<SimulatedDiskOptions, 'random'> = {}): Disk {
    this.#options = { ...this.#options, ...options };
    const incarnation = this.#incarnation;
    const never = () => new Promise<never>(() => undefined);
    const guard = async <T>(work: () => Promise<T>): Promise<T> => {
      if (incarnation !== this.#incarnation) {
        return never();
      }
      const result = await work();
      return incarnation === this.#incarnation ? result : never();
    };
    return {
      path: this.path,
      list: () => guard(() => this.list()),
      read: (name) => guard(() => this.read(name)),
      open: (name) => guard(() => this.open(name)),
      rename: (from, to) => guard(() => this.rename(from, to)),
      remove: (name) => guard(() => this.remove(name)),
      syncDirectory: () => guard(() => this.syncDirectory()),
      freeBytes: () => guard(() => this.freeBytes()),
    };
  }

  /** Kills the process but not the machine, so all written data survives. */
  kill(): void {
    this.#incarnation++;
  }

  /** The power fails: unsynced writes are kept, lost or torn. */
  crash(): void {
    this.#incarnation++;
    // A journal orders directory changes, so a crash keeps a prefix of them.
    const kept = Math.floor(this.#options.random() * (this.#changes.length + 1));
    for (const change of this.#changes.splice(0).slice(0, kept)) {
      change(this.#durable);
    }
    this.#files = new Map(this.#durable);
    for (const file of new Set(this.#files.values())) {
      file.crash(this.#options.random);
    }
  }

  /** Flips one bit. */
  corrupt(name: string, offset: number): void {
    this.#file(name).flip(offset);
  }

  /** Cuts a file, as a repair of the file system may. */
  cut(name: string, sizeBytes: number): void {
    this.#file(name).truncate(sizeBytes);
    this.#settle();
  }

  /** Replaces the end of a file with zeros. */
  zero(name: string, offset: number): void {
    const file = this.#file(name);
    const { sizeBytes } = file;
    file.truncate(offset);
    file.sizeBytes = sizeBytes;
    this.#settle();
  }

  /** Removes a file for good. */
  lose(name: string): void {
    this.#files.delete(name);
    this.#settle();
  }

  /** Damage happens to a disk that has written everything, so no crash undoes it. */
  #settle(): void {
    this.#changes = [];
    this.#durable = new Map(this.#files);
    for (const file of this.#files.values()) {
      file.settle();
    }
  }

  /** Offset of the file's last durable write. Data before it must never change again. */
  settledBytes(name: string): number {
    return this.#file(name).settledBytes;
  }

  /** False if the process is dead, or dies in `onOperation`. */
  #begins(incarnation: number): boolean {
    if (incarnation === this.#incarnation) {
      this.#options.onOperation?.();
    }
    return incarnation === this.#incarnation;
  }

  async #flush(incarnation: number, what: string, onFailure: () => void): Promise<void> {
    if (this.#begins(incarnation)) {
      await this.#options.delay?.();
    }
    if (incarnation !== this.#incarnation) {
      await new Promise(() => undefined);
    }
    if (this.failingSyncs === 0) {
      return;
    }
    this.failingSyncs--;
    onFailure();
    throw Object.assign(new Error(`EIO: i/o error, ${what}`), { code: 'EIO' });
  }

  get usedBytes(): number {
    let used = 0;
    for (const { sizeBytes } of this.#files.values()) {
      used += sizeBytes;
    }
    return used;
  }

  get #freeBytes(): number {
    return this.capacityBytes - this.usedBytes;
  }

  #change(change: DirectoryChange): void {
    if (!this.#begins(this.#incarnation)) {
      return;
    }
    change(this.#files);
    this.#changes.push(change);
  }

  #file(name: string): SimulatedFile {
    const file = this.#files.get(name);
    if (file === undefined) {
      throw Object.assign(new Error(`ENOENT: no such file "${name}"`), { code: 'ENOENT' });
    }
    return file;
  }
}
