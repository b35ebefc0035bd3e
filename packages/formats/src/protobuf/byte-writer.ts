import { putInt64, VARINT_BYTES_MAX, varintLength } from './varint.ts';

const CAPACITY_BYTES_INITIAL = 256;

/** Appends protobuf values and big-endian integers to a buffer that grows by doubling. */
export class ByteWriter {
  #buffer: Buffer;
  #length = 0;

  constructor(capacityBytes = CAPACITY_BYTES_INITIAL) {
    this.#buffer = Buffer.allocUnsafe(capacityBytes);
  }

  get length(): number {
    return this.#length;
  }

  /** A view of the bytes written so far. */
  finish(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  /** Reuses the buffer, overwriting the views that `finish` returned. */
  restart(): void {
    this.#length = 0;
  }

  /** Discards everything after the first `length` bytes. */
  truncate(length: number): void {
    this.#length = length;
  }

  u8(value: number): void {
    this.#reserve(1);
    this.#buffer[this.#length++] = value;
  }

  u32(value: number): void {
    this.#reserve(4);
    this.#length = this.#buffer.writeUInt32BE(value, this.#length);
  }

  /** Overwrites four earlier bytes, such as a length that was not known yet. */
  u32At(offset: number, value: number): void {
    this.#buffer.writeUInt32BE(value, offset);
  }

  /** Any int64 as a varint. */
  varint(value: number | bigint): void {
    this.#reserve(VARINT_BYTES_MAX);
    // Tags and most lengths take one byte.
    if (typeof value === 'number' && value >= 0 && value < 0x80) {
      this.#buffer[this.#length++] = value;
    } else {
      this.#length = putInt64(this.#buffer, this.#length, value);
    }
  }

  bytes(value: Uint8Array): void {
    this.#reserve(value.length);
    this.#buffer.set(value, this.#length);
    this.#length += value.length;
  }

  /** Appends a part of `source` without creating a view of it. */
  copy(source: Buffer, start: number, length: number): void {
    this.#reserve(length);
    source.copy(this.#buffer, this.#length, start, start + length);
    this.#length += length;
  }

  sizedBytes(value: Uint8Array): void {
    this.varint(value.length);
    this.bytes(value);
  }

  /** A length-prefixed UTF-8 string. */
  string(value: string): void {
    const size = Buffer.byteLength(value);
    this.varint(size);
    this.#reserve(size);
    this.#length += this.#buffer.write(value, this.#length);
  }

  /** Starts a length-prefixed value whose size is not known yet. Pass the result to `endSized`. */
  beginSized(): number {
    this.#reserve(1);
    return this.#length++;
  }

  /** Writes the length prefix, moving the content if the prefix needs more than one byte. */
  endSized(start: number): void {
    const size = this.#length - start - 1;
    const extra = varintLength(size) - 1;
    // Reserve now: growing inside `varint` below would not copy the content after its position.
    this.#reserve(VARINT_BYTES_MAX);
    if (extra > 0) {
      this.#buffer.copyWithin(start + 1 + extra, start + 1, this.#length);
    }
    this.#length = start;
    this.varint(size);
    this.#length += size;
  }

  #reserve(count: number): void {
    const needed = this.#length + count;
    if (needed <= this.#buffer.length) {
      return;
    }
    // A large value is often followed by a few small fields, which should not double the buffer again.
    const grown = Buffer.allocUnsafe(Math.max(needed + CAPACITY_BYTES_INITIAL, this.#buffer.length * 2));
    this.#buffer.copy(grown, 0, 0, this.#length);
    this.#buffer = grown;
  }
}
