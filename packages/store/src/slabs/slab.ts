/**
 * Files for full slabs, so that a large state does not stay in the process's memory. They are no part of the durable
 * state: a restart fills new ones from the snapshot and the WAL. Implemented by `wal/slab-files.ts`.
 */
export interface SlabFiles {
  /** Bytes that one `Slabs` keeps in memory before it uses files. */
  readonly residentBytes: number;
  /** Size of a slab that goes to a file. */
  readonly slabBytes: number;
  /** `bytes` must not change until `written` is called, which never happens if the disk has no room for them. */
  write(bytes: Buffer, written: (file: SlabFile) => void): void;
}

export interface SlabFile {
  /**
   * The result is overwritten by the next read of any file.
   * @throws if the file is damaged
   */
  read(offset: number, length: number): Buffer;
  remove(): void;
}

/** An append-only block of off-heap bytes that holds many values, keys or log entries. */
export class Slab {
  readonly number: number;
  readonly capacityBytes: number;
  /** Whether the bytes stay in `memory` for good. Otherwise they move to a file, and the memory is reused. */
  readonly isResident: boolean;
  usedBytes = 0;
  liveBytes = 0;
  /** Undefined once the bytes are in a file. */
  memory: Buffer | undefined;
  #file: SlabFile | undefined;
  #dropped = false;

  constructor(number: number, memory: Buffer, isResident: boolean) {
    this.number = number;
    this.capacityBytes = memory.length;
    this.isResident = isResident;
    this.memory = memory;
  }

  /** Bytes to use at once: any other operation on a slab may overwrite them. */
  peek(offset: number, length: number): Buffer {
    if (this.memory !== undefined) {
      return this.memory.subarray(offset, offset + length);
    }
    if (this.#file === undefined) {
      throw new Error(`Cannot read slab ${this.number}: it was dropped`);
    }
    return this.#file.read(offset, length);
  }

  /** Bytes that stay valid. */
  read(offset: number, length: number): Buffer {
    const bytes = this.peek(offset, length);
    return this.isResident ? bytes : Buffer.from(bytes);
  }

  /** The caller may reuse the memory afterwards. */
  movedTo(file: SlabFile): void {
    this.memory = undefined;
    if (this.#dropped) {
      file.remove();
    } else {
      this.#file = file;
    }
  }

  drop(): void {
    this.#dropped = true;
    this.#file?.remove();
    this.#file = undefined;
  }
}
