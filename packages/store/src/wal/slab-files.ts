import { readSync } from 'node:fs';
import { type FileHandle, open, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { type Logger, makeFolders } from '@wherry/daemon';
import type { SlabFile, SlabFiles } from '../slabs/slab.ts';

/** The unit of reads and checksums. */
const PAGE_BYTES = 4 << 10;
/** The size of a read that continues the one before, as those of snapshots, backups and slow followers do. */
const READ_AHEAD_BYTES = 64 << 10;
/** The WAL and snapshots need the disk more. Slabs leave them this much, plus as much as they take themselves. */
const FREE_BYTES_MIN = 256 << 20;

interface OpenFile {
  readonly path: string;
  readonly handle: FileHandle;
  readonly sizeBytes: number;
  /** CRC32 of each page. */
  readonly checksums: Uint32Array;
}

/**
 * One file for each slab, in a directory that is emptied at the start and removed at the end. Files are never synced.
 * Reads are synchronous, because the kernel's page cache answers them unless the machine is short of memory.
 */
export class RealSlabFiles implements SlabFiles {
  readonly residentBytes = 4 << 20;
  readonly slabBytes = 4 << 20;
  readonly #path: string;
  readonly #logger: Logger;
  readonly #onFatal: (error: unknown) => void;
  readonly #open = new Set<OpenFile>();
  /** Operations run one at a time, which leaves threads of the pool to the WAL. */
  #queue = Promise.resolve();
  #lastNumber = 0;
  #sizeBytes = 0;
  #failing = false;
  #closed = false;
  /** The pages that were read last. Neighbouring small values are often read in a row. */
  #pages = Buffer.alloc(0);
  #loaded: { readonly file: OpenFile; readonly start: number; readonly end: number } | undefined;

  /** @param onFatal called when a file cannot be read back; the process must exit and restart from durable state */
  constructor(path: string, logger: Logger, onFatal: (error: unknown) => void) {
    this.#path = path;
    this.#logger = logger;
    this.#onFatal = onFatal;
    this.#enqueue(() => rm(path, { recursive: true, force: true }));
  }

  write(bytes: Buffer, written: (file: SlabFile) => void): void {
    this.#enqueue(async () => {
      if (this.#closed) {
        return;
      }
      const file = await this.#create(bytes);
      this.#failing = false;
      written({
        read: (offset, length) => this.#read(file, offset, length),
        remove: () => this.#enqueue(() => this.#remove(file)),
      });
    });
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#queue;
    for (const file of this.#open) {
      await this.#remove(file);
    }
    await rm(this.#path, { recursive: true, force: true });
  }

  /** A failure loses nothing, because a slab stays in memory until it is written. It is logged once in a row. */
  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch((error: unknown) => {
      if (!this.#failing) {
        this.#logger.warn({ err: error, path: this.#path }, 'values stay in memory instead of files');
      }
      this.#failing = true;
    });
  }

  async #create(bytes: Buffer): Promise<OpenFile> {
    if (this.#lastNumber === 0) {
      await makeFolders(this.#path, 0o700);
    }
    const { bavail, bsize } = await statfs(this.#path);
    if (bavail * bsize < FREE_BYTES_MIN + this.#sizeBytes) {
      throw new Error(`Only ${bavail * bsize} bytes are free`);
    }
    const checksums = Uint32Array.from({ length: Math.ceil(bytes.length / PAGE_BYTES) }, (_, page) =>
      crc32(bytes.subarray(page * PAGE_BYTES, (page + 1) * PAGE_BYTES)),
    );
    const path = join(this.#path, String(++this.#lastNumber));
    const file = { path, handle: await open(path, 'wx+', 0o600), sizeBytes: bytes.length, checksums };
    this.#open.add(file);
    this.#sizeBytes += file.sizeBytes;
    try {
      // Not `writeFile`, which takes a trip to the thread pool for every 512 KiB.
      for (let done = 0; done < bytes.length;) {
        done += (await file.handle.write(bytes, done)).bytesWritten;
      }
      return file;
    } catch (error) {
      await this.#remove(file);
      throw error;
    }
  }

  async #remove(file: OpenFile): Promise<void> {
    if (!this.#open.delete(file)) {
      return;
    }
    this.#sizeBytes -= file.sizeBytes;
    await file.handle.close();
    await rm(file.path, { force: true });
  }

  #read(file: OpenFile, offset: number, length: number): Buffer {
    let loaded = this.#loaded;
    if (loaded?.file !== file || offset < loaded.start || offset + length > loaded.end) {
      const continues = loaded?.file === file && offset >= loaded.start && offset < loaded.end + PAGE_BYTES;
      const wanted = continues ? Math.max(length, READ_AHEAD_BYTES) : length;
      const end = Math.min(file.sizeBytes, Math.ceil((offset + wanted) / PAGE_BYTES) * PAGE_BYTES);
      loaded = { file, start: offset - (offset % PAGE_BYTES), end };
      this.#loaded = undefined;
      try {
        this.#load(file, loaded.start, end - loaded.start);
      } catch (error) {
        if (!this.#closed) {
          this.#onFatal(error);
        }
        throw error;
      }
      this.#loaded = loaded;
    }
    return this.#pages.subarray(offset - loaded.start, offset - loaded.start + length);
  }

  #load({ path, handle, checksums }: OpenFile, start: number, length: number): void {
    if (this.#pages.length < length) {
      this.#pages = Buffer.allocUnsafeSlow(length);
    }
    const readBytes = readSync(handle.fd, this.#pages, 0, length, start);
    for (let at = 0; at < length; at += PAGE_BYTES) {
      const page = this.#pages.subarray(at, Math.min(readBytes, at + PAGE_BYTES));
      if (crc32(page) === checksums[(start + at) / PAGE_BYTES] && readBytes === length) {
        continue;
      }
      throw new Error(`${path} is corrupt at byte ${start + at}. It holds only copies: start this member again`);
    }
  }
}
