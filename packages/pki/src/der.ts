// The part of DER (X.690) that a certificate needs.

export const Tag = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectIdentifier: 0x06,
  utf8String: 0x0c,
  printableString: 0x13,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
  /** Add the number in brackets: `[2] IMPLICIT` of a primitive type, and `[3] EXPLICIT`. */
  implicit: 0x80,
  explicit: 0xa0,
} as const;

/** One value: its tag, its length and the contents. */
export function encode(tag: number, ...contents: readonly (Uint8Array | readonly number[])[]): Buffer {
  const body = Buffer.concat(contents.map((part) => Buffer.from(part)));
  const digits = digitsOf(body.length, 256);
  const length = body.length < 0x80 ? digits : [0x80 | digits.length, ...digits];
  return Buffer.concat([Buffer.from([tag, ...length]), body]);
}

export const sequence = (...values: readonly Uint8Array[]): Buffer => encode(Tag.sequence, ...values);

/** @param dotted for example `2.5.4.3` */
export function objectIdentifier(dotted: string): Buffer {
  const [first = 0, second = 0, ...others] = dotted.split('.').map(Number);
  const arcs = [40 * first + second, ...others].map((arc) =>
    digitsOf(arc, 128).map((digit, index, all) => (index < all.length - 1 ? 0x80 | digit : digit)),
  );
  return encode(Tag.objectIdentifier, ...arcs);
}

export function directoryString(text: string): Buffer {
  return encode(/^[A-Za-z0-9 '()+,./:=?-]*$/.test(text) ? Tag.printableString : Tag.utf8String, Buffer.from(text));
}

/** In whole seconds. Years before 2050 have two digits (RFC 5280, section 4.1.2.5). */
export function time(ms: number): Buffer {
  const text = new Date(ms).toISOString().replace(/[-T:]|\.\d+/g, '');
  return text < '2050'
    ? encode(Tag.utcTime, Buffer.from(text.slice(2)))
    : encode(Tag.generalizedTime, Buffer.from(text));
}

/** The values in a constructed value. Only for DER that OpenSSL has written, since it checks nothing. */
export function children(value: Buffer): readonly Buffer[] {
  const found: Buffer[] = [];
  for (let rest = value.subarray(sizes(value).header); rest.length > 0; ) {
    const { header, body } = sizes(rest);
    found.push(rest.subarray(0, header + body));
    rest = rest.subarray(header + body);
  }
  return found;
}

function sizes(value: Buffer): { readonly header: number; readonly body: number } {
  const first = value.readUInt8(1);
  const digits = first - 0x80;
  return digits < 0 ? { header: 2, body: first } : { header: 2 + digits, body: value.readUIntBE(2, digits) };
}

function digitsOf(value: number, base: number): readonly number[] {
  return value < base ? [value] : [...digitsOf(Math.floor(value / base), base), value % base];
}
