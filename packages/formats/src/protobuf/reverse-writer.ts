import { putInt64, putUnsigned, varintLength } from './varint.ts';

const START_BYTES = 16 * 1024;
/** Largest buffer that is kept for the next message. */
const KEPT_BYTES = 1024 * 1024;
/** Up to this length a loop over characters beats a call into the runtime. */
const SHORT_TEXT = 32;

/**
 * Writes protobuf's wire format (protobuf.dev, "Encoding") from the end to the beginning, so a message's length is
 * known when its header is written, without measuring it first.
 */
export class ReverseWriter {
  #bytes = Buffer.allocUnsafeSlow(START_BYTES);
  #at = START_BYTES;

  /** Bytes written so far. */
  get size(): number {
    return this.#bytes.length - this.#at;
  }

  /** Returns a copy of the output and resets the writer. */
  take(): Buffer {
    const result = Buffer.allocUnsafeSlow(this.size);
    this.#bytes.copy(result, 0, this.#at);
    this.reset();
    return result;
  }

  reset(): void {
    if (this.#bytes.length > KEPT_BYTES) {
      this.#bytes = Buffer.allocUnsafeSlow(START_BYTES);
    }
    this.#at = this.#bytes.length;
  }

  /**
   * Reserves `length` bytes before the output.
   * @returns their offset
   */
  #reserve(length: number): number {
    if (this.#at < length) {
      const { size } = this;
      const larger = Buffer.allocUnsafeSlow(Math.max(this.#bytes.length * 2, (size + length) * 2));
      this.#bytes.copy(larger, larger.length - size, this.#at);
      this.#at = larger.length - size;
      this.#bytes = larger;
    }
    this.#at -= length;
    return this.#at;
  }

  byte(value: number): void {
    this.#bytes[this.#reserve(1)] = value;
  }

  /** An integer from 0 to 2^53. */
  unsigned(value: number): void {
    if (value < 0x80) {
      this.#bytes[this.#reserve(1)] = value;
      return;
    }
    const at = this.#reserve(varintLength(value));
    putUnsigned(this.#bytes, at, value);
  }

  /** A signed 64-bit integer; negative ones take ten bytes. */
  integer(value: number | bigint): void {
    const at = this.#reserve(varintLength(value));
    putInt64(this.#bytes, at, value);
  }

  double(value: number): void {
    const at = this.#reserve(8);
    this.#bytes.writeDoubleLE(value, at);
  }

  raw(bytes: Uint8Array): void {
    const { length } = bytes;
    const at = this.#reserve(length);
    if (length > SHORT_TEXT) {
      this.#bytes.set(bytes, at);
      return;
    }
    for (let index = 0; index < length; index += 1) {
      this.#bytes[at + index] = bytes[index] as number;
    }
  }

  /** A copy of the last `length` bytes written. */
  copy(length: number): Uint8Array {
    return Uint8Array.prototype.slice.call(this.#bytes, this.#at, this.#at + length);
  }

  /** UTF-8 without its length. */
  text(value: string): void {
    const { length } = value;
    if (length <= SHORT_TEXT) {
      const at = this.#reserve(length);
      const bytes = this.#bytes;
      let index = 0;
      for (; index < length; index += 1) {
        const code = value.charCodeAt(index);
        if (code > 0x7f) {
          break;
        }
        bytes[at + index] = code;
      }
      if (index === length) {
        return;
      }
      this.#at += length;
    }
    const size = Buffer.byteLength(value);
    const at = this.#reserve(size);
    this.#bytes.write(value, at, size);
  }

  /** UTF-8 with its length before it. */
  string(value: string): void {
    const before = this.size;
    this.text(value);
    this.unsigned(this.size - before);
  }
}
