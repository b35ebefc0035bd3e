// Writes the part of DER (X.690) that certificates and requests need.

export const Tag = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  null: 0x05,
  objectIdentifier: 0x06,
  utf8String: 0x0c,
  numericString: 0x12,
  printableString: 0x13,
  t61String: 0x14,
  ia5String: 0x16,
  utcTime: 0x17,
  generalizedTime: 0x18,
  bmpString: 0x1e,
  sequence: 0x30,
  set: 0x31,
  /** Add the number in brackets: `[2] IMPLICIT` of a primitive type, and `[3] EXPLICIT`. */
  implicit: 0x80,
  explicit: 0xa0,
} as const;

/** One value: its tag, its length and the contents. */
export function encode(tag: number, ...contents: readonly ArrayLike<number>[]): Uint8Array {
  return encodeAll(tag, contents);
}

/** `encode` for a list of any length. */
export function encodeAll(tag: number, contents: readonly ArrayLike<number>[]): Uint8Array {
  const size = contents.reduce((sum, part) => sum + part.length, 0);
  const digits = digitsOf(size, 256);
  const header = size < 0x80 ? [tag, size] : [tag, 0x80 | digits.length, ...digits];
  const bytes = new Uint8Array(header.length + size);
  let at = 0;
  for (const part of [header, ...contents]) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

export function sequence(...values: readonly Uint8Array[]): Uint8Array {
  return encodeAll(Tag.sequence, values);
}

/** @param dotted for example `2.5.4.3` */
export function objectIdentifier(dotted: string): Uint8Array {
  const [first = 0, second = 0, ...others] = dotted.split('.').map(Number);
  const arcs = [40 * first + second, ...others].map((arc) =>
    digitsOf(arc, 128).map((digit, index, all) => (index < all.length - 1 ? 0x80 | digit : digit)),
  );
  return encodeAll(Tag.objectIdentifier, arcs);
}

export function text(tag: number, value: string): Uint8Array {
  return encode(tag, new TextEncoder().encode(value));
}

/** Encodes a time in whole seconds. Years before 2050 have two digits (RFC 5280, section 4.1.2.5). */
export function time(ms: number): Uint8Array {
  const digits = new Date(ms).toISOString().replace(/[-T:]|\.\d+/g, '');
  const hasShortYear = digits < '2050';
  return hasShortYear ? text(Tag.utcTime, digits.slice(2)) : text(Tag.generalizedTime, digits);
}

function digitsOf(value: number, base: number): readonly number[] {
  return value < base ? [value] : [...digitsOf(Math.floor(value / base), base), value % base];
}
