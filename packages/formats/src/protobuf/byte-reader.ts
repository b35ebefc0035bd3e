import { MalformedBytes, WireReader } from './wire-reader.ts';

/** A `WireReader` for one message or record written by `ByteWriter`. Returned Buffers are views, not copies. */
export class ByteReader extends WireReader {
  readonly end: number;

  constructor(bytes: Buffer, start = 0, end = bytes.length) {
    super(bytes, start);
    this.end = end;
  }

  get done(): boolean {
    return this.at >= this.end;
  }

  u8(): number {
    this.advance(1, this.end);
    return this.bytes[this.at - 1] as number;
  }

  /** @throws MalformedBytes beyond ±(2^53-1), unless `clamp` is set */
  varint(clamp = false): number {
    const value = this.int64(this.end);
    if (typeof value === 'number') {
      return value;
    }
    if (clamp) {
      return value < 0 ? -Number.MAX_SAFE_INTEGER : Number.MAX_SAFE_INTEGER;
    }
    throw new MalformedBytes(`Integer ${value} at offset ${this.at} is too large`);
  }

  /** Any int64: a bigint only beyond ±(2^53-1). */
  wide(): number | bigint {
    return this.int64(this.end);
  }

  /** A count or size, checked against the remaining bytes so that a corrupt one cannot cause a large allocation. */
  size(): number {
    return this.open(this.end) - this.at;
  }

  /** All remaining bytes. */
  rest(): Buffer {
    const start = this.at;
    this.at = this.end;
    return this.bytes.subarray(start, this.end);
  }

  sizedBytes(): Buffer {
    return this.bytes.subarray(this.#skipSized(), this.at);
  }

  sizedLatin1(): string {
    return this.bytes.toString('latin1', this.#skipSized(), this.at);
  }

  /** A reader for a nested message, which this reader skips. */
  part(): ByteReader {
    return new ByteReader(this.bytes, this.#skipSized(), this.at);
  }

  /**
   * Skips a length-prefixed value.
   * @returns the offset of its content
   */
  #skipSized(): number {
    const stop = this.open(this.end);
    const start = this.at;
    this.at = stop;
    return start;
  }
}

/** Calls `read` for each field. It either reads the value and returns true, or returns false to have it skipped. */
export function readFields(reader: ByteReader, read: (number: number, wire: number) => boolean): void {
  while (!reader.done) {
    reader.next(reader.end);
    if (!read(reader.field, reader.wire)) {
      reader.skip(reader.end);
    }
  }
}
