import { Slab, type SlabFiles } from './slab.ts';

/** Size of the first slab. Sizes double up to a limit, so that a small store stays small. */
const SLAB_BYTES_INITIAL = 16 << 10;
const SLAB_BYTES_MAX = 1 << 20;
/** A value larger than this fraction of a resident slab gets its own slab. */
const SHARED_FRACTION = 1 / 4;
/** A full slab whose live fraction is below this is worth defragmenting. */
const SPARSE_FRACTION = 1 / 4;
/** The slab that all empty values refer to. */
const EMPTY_SLAB = 0;

export interface SlabRef {
  /** Number of the slab. */
  readonly slab: number;
  readonly offset: number;
  readonly length: number;
}

/**
 * Stores bytes outside the JavaScript heap: in memory up to a limit, and beyond it in files, if there are any. A slab
 * is dropped when it has no live bytes, and its number is reused.
 */
export class Slabs {
  readonly #files: SlabFiles | undefined;
  readonly #slabs: (Slab | undefined)[] = [];
  readonly #freeNumbers: number[] = [];
  #current: Slab;
  #nextBytes = SLAB_BYTES_INITIAL;
  #residentBytes = 0;
  /** The memory of the last slab that moved to a file. Without reuse it would wait for a full garbage collection. */
  #spare: Buffer | undefined;

  constructor(files?: SlabFiles) {
    this.#files = files;
    // Start with an empty slab, so that a new store allocates nothing.
    this.#current = this.#make(Buffer.alloc(0), true);
  }

  /** Copies `value`; otherwise it would pin the whole socket chunk it arrived in. */
  add(value: Uint8Array): SlabRef {
    const place = this.#reserve(value.length);
    this.bytes(place.slab).set(value, place.offset);
    return place;
  }

  /** Copies a latin1 string. */
  addLatin1(value: string): SlabRef {
    const place = this.#reserve(value.length);
    this.bytes(place.slab).write(value, place.offset, 'latin1');
    return place;
  }

  at(number: number): Slab {
    return this.#slabs[number] as Slab;
  }

  /** The memory of a slab that is not in a file. */
  bytes(number: number): Buffer {
    return this.at(number).memory as Buffer;
  }

  /** Marks `length` bytes of a slab as dead. */
  release(number: number, length: number): void {
    const slab = this.at(number);
    slab.liveBytes -= length;
    if (slab.liveBytes === 0 && slab !== this.#current) {
      this.#drop(slab);
    }
  }

  /** Whether the slab has so few live bytes that they should be moved elsewhere. */
  isSparse(number: number): boolean {
    const slab = this.at(number);
    return slab !== this.#current && slab.liveBytes < slab.capacityBytes * SPARSE_FRACTION;
  }

  get hasSparse(): boolean {
    return this.#slabs.some((slab) => slab !== undefined && this.isSparse(slab.number));
  }

  /** Removes the files. Nothing may be read afterwards. */
  discard(): void {
    for (const slab of this.#slabs) {
      slab?.drop();
    }
  }

  #reserve(length: number): SlabRef {
    if (length === 0) {
      return { slab: EMPTY_SLAB, offset: 0, length };
    }
    const current = this.#current;
    const slab = current.usedBytes + length <= current.capacityBytes ? current : this.#newSlabFor(length);
    const offset = slab.usedBytes;
    slab.usedBytes += length;
    slab.liveBytes += length;
    return { slab: slab.number, offset, length };
  }

  #newSlabFor(length: number): Slab {
    const files = this.#files;
    if (files !== undefined && this.#residentBytes >= files.residentBytes && length <= files.slabBytes) {
      const memory = this.#spare ?? Buffer.allocUnsafeSlow(files.slabBytes);
      this.#spare = undefined;
      return this.#continueIn(this.#make(memory, false));
    }
    const isShared = length <= this.#nextBytes * SHARED_FRACTION;
    // Avoid Node's Buffer pool: its blocks would stay alive as long as any value in them.
    const slab = this.#make(Buffer.allocUnsafeSlow(isShared ? this.#nextBytes : length), true);
    this.#nextBytes = Math.min(2 * this.#nextBytes, SLAB_BYTES_MAX);
    return isShared ? this.#continueIn(slab) : slab;
  }

  /** Makes `slab` the current one, and moves the one before it to a file unless that is resident. */
  #continueIn(slab: Slab): Slab {
    const full = this.#current;
    this.#current = slab;
    if (full.liveBytes === 0) {
      this.#drop(full);
    } else if (!full.isResident) {
      const memory = this.bytes(full.number);
      this.#files?.write(memory.subarray(0, full.usedBytes), (file) => {
        full.movedTo(file);
        // One spare is enough. Transferring the other frees it at once.
        (this.#spare?.buffer as ArrayBuffer | undefined)?.transfer(0);
        this.#spare = memory;
      });
    }
    return slab;
  }

  #make(memory: Buffer, isResident: boolean): Slab {
    const slab = new Slab(this.#freeNumbers.pop() ?? this.#slabs.length, memory, isResident);
    this.#slabs[slab.number] = slab;
    if (isResident) {
      this.#residentBytes += slab.capacityBytes;
    }
    return slab;
  }

  #drop(slab: Slab): void {
    if (slab.number === EMPTY_SLAB) {
      return;
    }
    slab.drop();
    if (slab.isResident) {
      this.#residentBytes -= slab.capacityBytes;
    }
    this.#slabs[slab.number] = undefined;
    this.#freeNumbers.push(slab.number);
  }
}
