/** Size of the first slab. Sizes double up to a limit, so that a small store stays small. */
const SLAB_BYTES_INITIAL = 16 << 10;
const SLAB_BYTES_MAX = 1 << 20;
/** A value larger than this fraction of a slab gets its own slab. */
const SHARED_FRACTION = 1 / 4;
/** A full slab whose live fraction is below this is worth defragmenting. */
const SPARSE_FRACTION = 1 / 4;
/** The slab that all empty values refer to. */
const EMPTY_SLAB = 0;

/** An append-only block of off-heap bytes that holds many values or keys. */
interface Slab {
  readonly number: number;
  readonly bytes: Buffer;
  usedBytes: number;
  liveBytes: number;
}

export interface SlabRef {
  /** Number of the slab. */
  readonly slab: number;
  readonly offset: number;
  readonly length: number;
}

/**
 * Stores bytes outside the JavaScript heap. Bytes are never overwritten, so views stay valid. A slab is dropped when it
 * has no live bytes, and its number is reused.
 */
export class Slabs {
  readonly #slabs: (Slab | undefined)[] = [];
  readonly #freeNumbers: number[] = [];
  #current: Slab;
  #nextBytes = SLAB_BYTES_INITIAL;

  constructor() {
    // Start with an empty slab, so that a new store allocates nothing.
    this.#current = this.#make(Buffer.alloc(0));
  }

  /** Copies `value`; otherwise it would pin the whole socket chunk it arrived in. */
  add(value: Uint8Array): SlabRef {
    const place = this.#reserve(value.length);
    if (value.length > 0) this.bytes(place.slab).set(value, place.offset);
    return place;
  }

  /** Copies a latin1 string. */
  addLatin1(value: string): SlabRef {
    const place = this.#reserve(value.length);
    this.bytes(place.slab).write(value, place.offset, 'latin1');
    return place;
  }

  /**
   * Uses an immutable buffer as a slab without copying. All its bytes count as live until the caller releases them.
   * @returns the slab's number
   */
  adopt(bytes: Buffer): number {
    const slab = this.#make(bytes);
    slab.usedBytes = bytes.length;
    slab.liveBytes = bytes.length;
    return slab.number;
  }

  /** A location inside an adopted slab. */
  placeIn(slab: number, offset: number, length: number): SlabRef {
    return length === 0 ? { slab: EMPTY_SLAB, offset: 0, length } : { slab, offset, length };
  }

  bytes(slab: number): Buffer {
    return (this.#slabs[slab] as Slab).bytes;
  }

  /** Marks `length` bytes of a slab as dead. */
  release(number: number, length: number): void {
    const slab = this.#slabs[number] as Slab;
    slab.liveBytes -= length;
    this.#dropIfDead(slab);
  }

  /** Whether the slab has so few live bytes that they should be moved elsewhere. */
  isSparse(number: number): boolean {
    const slab = this.#slabs[number] as Slab;
    return slab !== this.#current && slab.liveBytes < slab.bytes.length * SPARSE_FRACTION;
  }

  #reserve(length: number): SlabRef {
    if (length === 0) return { slab: EMPTY_SLAB, offset: 0, length };
    const slab = this.#slabFor(length);
    const offset = slab.usedBytes;
    slab.usedBytes += length;
    slab.liveBytes += length;
    return { slab: slab.number, offset, length };
  }

  #slabFor(length: number): Slab {
    const before = this.#current;
    const isShared = length <= this.#nextBytes * SHARED_FRACTION;
    if (isShared && before.usedBytes + length <= before.bytes.length) return before;
    // Avoid Node's Buffer pool: its 8 KiB blocks would stay alive as long as any value in them.
    const slab = this.#make(Buffer.allocUnsafeSlow(isShared ? this.#nextBytes : length));
    this.#nextBytes = Math.min(2 * this.#nextBytes, SLAB_BYTES_MAX);
    if (isShared) {
      this.#current = slab;
      this.#dropIfDead(before);
    }
    return slab;
  }

  #make(bytes: Buffer): Slab {
    const slab = { number: this.#freeNumbers.pop() ?? this.#slabs.length, bytes, usedBytes: 0, liveBytes: 0 };
    this.#slabs[slab.number] = slab;
    return slab;
  }

  #dropIfDead(slab: Slab): void {
    if (slab.liveBytes > 0 || slab === this.#current || slab.number === EMPTY_SLAB) return;
    this.#slabs[slab.number] = undefined;
    this.#freeNumbers.push(slab.number);
  }
}
