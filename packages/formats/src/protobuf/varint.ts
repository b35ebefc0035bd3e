// Protobuf's base-128 integers (protobuf.dev, "Encoding"). `WireReader` decodes them.

export const VARINT_BYTES_MAX = 10;

/** The encoded size of an int64. A negative value takes ten bytes. */
export function varintLength(value: number | bigint): number {
  if (value < 0) {
    return VARINT_BYTES_MAX;
  }
  let length = 1;
  if (typeof value === 'bigint') {
    for (let rest = value; rest > 127n; rest >>= 7n) {
      length++;
    }
  } else {
    for (let rest = value; rest > 127; rest = Math.floor(rest / 128)) {
      length++;
    }
  }
  return length;
}

/**
 * Encodes an integer from 0 to 2^53 at `start`.
 * @returns the offset after it
 */
export function putUnsigned(target: Uint8Array, start: number, value: number): number {
  let at = start;
  let rest = value;
  // Bit operations are faster, but work on 32 bits only.
  for (; rest > 0x7fff_ffff; rest = Math.floor(rest / 128)) {
    target[at++] = (rest % 128) | 0x80;
  }
  for (; rest > 127; rest >>>= 7) {
    target[at++] = (rest & 127) | 0x80;
  }
  target[at] = rest;
  return at + 1;
}

/**
 * Encodes any int64 at `start`.
 * @returns the offset after it
 */
export function putInt64(target: Uint8Array, start: number, value: number | bigint): number {
  if (typeof value === 'number' && value >= 0) {
    return putUnsigned(target, start, value);
  }
  let at = start;
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 127n; rest >>= 7n) {
    target[at++] = Number(rest & 127n) | 0x80;
  }
  target[at] = Number(rest);
  return at + 1;
}
