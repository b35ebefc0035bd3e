import { jsonInteger } from '../json/int64.ts';

/** Bytes from a wire or a disk do not have the expected format. */
export class MalformedBytes extends Error {
  override readonly name: string = 'MalformedBytes';
}

/** Nesting limit of skipped groups. Neither Kubernetes nor etcd writes any. */
const GROUPS_MAX = 16;

/**
 * Reads protobuf's wire format (protobuf.dev, "Encoding"). Each call takes the offset at which the current message ends,
 * so nested messages allocate nothing. Error messages are those of the gogo/protobuf decoders in Kubernetes and etcd.
 */
export class WireReader {
  readonly bytes: Buffer;
  at: number;
  /** Number and wire type of the tag that `next` read. */
  field = 0;
  wire = 0;

  constructor(bytes: Buffer, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  /**
   * Reads the next tag.
   * @throws MalformedBytes if it is invalid
   */
  next(end: number): void {
    const tag = this.unsigned(end);
    this.field = Math.floor(tag / 8);
    this.wire = tag % 8;
    if (this.wire === 4) {
      throw new MalformedBytes('proto: wiretype end group for non-group');
    }
    if (this.field <= 0 || this.field > 0x1fffffff) {
      throw new MalformedBytes(`proto: illegal tag ${this.field} (wire type ${tag})`);
    }
  }

  /** An unsigned varint, rounded beyond 2^53. */
  unsigned(end: number): number {
    const first = this.#byte(end);
    if (first < 0x80) {
      return first;
    }
    let result = first & 0x7f;
    let factor = 0x80;
    for (let length = 1; length < 10; length += 1) {
      const byte = this.#byte(end);
      result += (byte & 0x7f) * factor;
      if (byte < 0x80) {
        return result;
      }
      factor *= 0x80;
    }
    throw new MalformedBytes('proto: integer overflow');
  }

  /** A signed varint, rounded beyond ±2^53. */
  integer(end: number): number {
    return Number(this.int64(end));
  }

  /** An exact int64: a bigint only beyond ±(2^53-1). */
  int64(end: number): number | bigint {
    const start = this.at;
    const value = this.unsigned(end);
    if (value < Number.MAX_SAFE_INTEGER) {
      return value;
    }
    let exact = 0n;
    for (let at = this.at - 1; at >= start; at -= 1) {
      exact = (exact << 7n) | BigInt((this.bytes[at] ?? 0) & 0x7f);
    }
    return jsonInteger(BigInt.asIntN(64, exact));
  }

  double(end: number): number {
    const at = this.at;
    this.advance(8, end);
    const value = this.bytes.readDoubleLE(at);
    if (!Number.isFinite(value)) {
      throw new MalformedBytes(`json: unsupported value: ${value}`);
    }
    return value;
  }

  /**
   * Reads a length prefix.
   * @returns the end of the content, which starts at `at`
   */
  open(end: number): number {
    const length = this.unsigned(end);
    if (length >= 2 ** 63) {
      throw new MalformedBytes('proto: negative length found during unmarshaling');
    }
    if (this.at + length > end) {
      throw new MalformedBytes('unexpected EOF');
    }
    return this.at + length;
  }

  /** A length-prefixed UTF-8 string. */
  string(end: number): string {
    const stop = this.open(end);
    const text = this.bytes.toString('utf8', this.at, stop);
    this.at = stop;
    return text;
  }

  base64(end: number): string {
    const stop = this.open(end);
    const text = this.bytes.toString('base64', this.at, stop);
    this.at = stop;
    return text;
  }

  /** Skips the value of the current field. */
  skip(end: number, depth = 0): void {
    switch (this.wire) {
      case 0:
        this.unsigned(end);
        return;
      case 1:
        this.advance(8, end);
        return;
      case 2:
        this.at = this.open(end);
        return;
      case 3:
        this.#skipGroup(end, depth);
        return;
      case 5:
        this.advance(4, end);
        return;
      default:
        throw new MalformedBytes(`proto: illegal wireType ${this.wire}`);
    }
  }

  #skipGroup(end: number, depth: number): void {
    if (depth >= GROUPS_MAX) {
      throw new MalformedBytes(`a group is nested deeper than ${GROUPS_MAX} levels`);
    }
    for (;;) {
      this.wire = this.unsigned(end) % 8;
      if (this.wire === 4) {
        return;
      }
      this.skip(end, depth + 1);
    }
  }

  #byte(end: number): number {
    if (this.at >= end) {
      throw new MalformedBytes('unexpected EOF');
    }
    const byte = this.bytes[this.at] as number;
    this.at += 1;
    return byte;
  }

  /** Skips `length` bytes. */
  advance(length: number, end: number): void {
    if (this.at + length > end) {
      throw new MalformedBytes('unexpected EOF');
    }
    this.at += length;
  }
}
