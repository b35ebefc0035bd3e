import { constants, fstatSync, readSync, write, writeSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';

/** O_DIRECT needs whole blocks, written from block-aligned memory. */
const BLOCK_BYTES = 4 << 10;
/** Larger writes use the page cache: the copy is cheap next to the disk, and a larger buffer would rarely be used. */
const WRITE_BYTES_MAX = 256 << 10;
const MEMORY_PAGE_BYTES = 64 << 10;

/** WebAssembly memory is the only page-aligned memory available to JavaScript. Node's types do not declare it. */
const { WebAssembly } = globalThis as unknown as {
  readonly WebAssembly: {
    readonly Memory: new (pages: {
      readonly initial: number;
      readonly maximum: number;
    }) => { readonly buffer: ArrayBuffer };
  };
};

/**
 * Durable appends to a preallocated file with O_DIRECT and O_DSYNC. One system call does the work; a write
 * plus fdatasync takes about a third longer.
 */
export class DirectWriter {
  /** A descriptor of the same file that uses the page cache. */
  readonly #cached: number;
  readonly #direct: FileHandle;
  /** Starts with the partial last block of the previous write, which the next write must repeat. */
  readonly #blocks: Buffer;
  /** End of the previous write; undefined if the file may have been changed otherwise since. */
  #end: number | undefined;
  #sizeBytes = 0;

  /**
   * @param cached a normal descriptor of the same file, which must stay open
   * @returns undefined if the file system or operating system lacks direct I/O
   */
  static async open(path: string, cached: number): Promise<DirectWriter | undefined> {
    // Despite the types, these constants are missing on some platforms.
    const { O_DIRECT, O_DSYNC }: { readonly O_DIRECT?: number; readonly O_DSYNC?: number } = constants;
    if (O_DIRECT === undefined || O_DSYNC === undefined) {
      return undefined;
    }
    let file: FileHandle | undefined;
    try {
      file = await open(path, constants.O_RDWR | O_DSYNC | O_DIRECT);
      const writer = new DirectWriter(cached, file);
      // Some file systems reject the block size only on the first I/O.
      await file.read(writer.#blocks, 0, BLOCK_BYTES, 0);
      return writer;
    } catch (error) {
      await file?.close();
      if ((error as NodeJS.ErrnoException).code !== 'EINVAL') {
        throw error;
      }
      return undefined;
    }
  }

  private constructor(cached: number, direct: FileHandle) {
    this.#cached = cached;
    this.#direct = direct;
    const pages = 1 + WRITE_BYTES_MAX / MEMORY_PAGE_BYTES;
    this.#blocks = Buffer.from(new WebAssembly.Memory({ initial: pages, maximum: pages }).buffer);
  }

  /**
   * Writes durably, padding the last block with zeros. Calls must not overlap.
   * @returns undefined, having done nothing, if the write is too large or would extend the file
   */
  write(bytes: Buffer, position: number, mayBlock: boolean): Promise<void> | undefined {
    const start = position - (position % BLOCK_BYTES);
    const end = position + bytes.length;
    if (position !== this.#end) {
      this.#loadBlockPrefix(start, position);
    }
    const length = Math.ceil(end / BLOCK_BYTES) * BLOCK_BYTES - start;
    if (bytes.length > WRITE_BYTES_MAX || start + length > this.#sizeBytes) {
      this.forget();
      return undefined;
    }
    bytes.copy(this.#blocks, position - start);
    this.#blocks.fill(0, end - start, length);
    return this.#writeBlocks(length, start, mayBlock).then(() => {
      const lastBlock = end - (end % BLOCK_BYTES) - start;
      if (lastBlock > 0) {
        this.#blocks.copyWithin(0, lastBlock, end - start);
      }
      this.#end = end;
    });
  }

  /** Call this when the file is changed through another descriptor. */
  forget(): void {
    this.#end = undefined;
  }

  close(): Promise<void> {
    return this.#direct.close();
  }

  /** Loads the bytes that precede `position` in its block. */
  #loadBlockPrefix(start: number, position: number): void {
    this.#sizeBytes = fstatSync(this.#cached).size;
    readSync(this.#cached, this.#blocks, 0, position - start, start);
  }

  #writeBlocks(length: number, position: number, mayBlock: boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      const writeFrom = (done: number): void => {
        write(this.#direct.fd, this.#blocks, done, length - done, position + done, (error, written) => {
          if (error !== null) {
            reject(error);
          } else if (done + written < length) {
            writeFrom(done + written);
          } else {
            resolve();
          }
        });
      };
      const done = mayBlock ? writeSync(this.#direct.fd, this.#blocks, 0, length, position) : 0;
      if (done < length) {
        writeFrom(done);
      } else {
        resolve();
      }
    });
  }
}
