// Reads DER (X.690) as strictly as Go's cryptobyte: one-byte tags, and lengths and integers in their shortest form.
import { Tag } from './der-writer.ts';

export interface Element {
  readonly tag: number;
  readonly contents: Uint8Array;
  /** The element's bytes, including tag and length. */
  readonly raw: Uint8Array;
}

const LENGTH_BYTES_MAX = 4;
const ARC_MAX = 2 ** 31 - 1;
const CHARACTERS_PER_CALL = 8_192;
/** A tag that ends in these bits goes on in further bytes. */
const LONG_TAG = 0x1f;
/** A first length byte below this is the length itself. From this value on, it counts the length bytes that follow. */
const LONG_LENGTH = 0x80;
/** An integer without bytes, or with a first byte that only repeats the sign. */
const NOT_SHORTEST_INTEGER = /^(?:$|00[0-7]|ff[89a-f])/;
const GENERALIZED_TIME = /^(\d{4})(\d\d)(\d\d)([01]\d|2[0-3])(\d\d)(\d\d)(Z|[+-](?!0000)\d{4})$/;

/** An error in the words of Go's crypto/x509. */
export function x509Error(problem: string): Error {
  return new Error(`x509: ${problem}`);
}

/** One character for each byte, so that bytes can be compared and used as keys. */
export function latin1(bytes: Uint8Array): string {
  let result = '';
  for (let at = 0; at < bytes.length; at += CHARACTERS_PER_CALL) {
    result += String.fromCharCode(...bytes.subarray(at, at + CHARACTERS_PER_CALL));
  }
  return result;
}

export function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Reads values one after another. Every method throws `x509: <problem>`, by default with the reader's own problem. */
export class DerReader {
  #rest: Uint8Array;
  readonly #problem: string;

  constructor(bytes: Uint8Array, problem: string) {
    this.#rest = bytes;
    this.#problem = problem;
  }

  get isEmpty(): boolean {
    return this.#rest.length === 0;
  }

  has(tag: number): boolean {
    return this.#rest[0] === tag;
  }

  next(problem = this.#problem): Element {
    const [tag, firstLengthByte] = this.#rest;
    if (tag === undefined || firstLengthByte === undefined) {
      throw x509Error(problem);
    }
    if ((tag & LONG_TAG) === LONG_TAG) {
      throw x509Error(problem);
    }
    let headerBytes = 2;
    let sizeBytes = firstLengthByte;
    if (firstLengthByte >= LONG_LENGTH) {
      headerBytes += firstLengthByte - LONG_LENGTH;
      const digits = this.#rest.subarray(2, headerBytes);
      sizeBytes = digits.reduce((sum, digit) => sum * 256 + digit, 0);
      const isShortest = sizeBytes >= LONG_LENGTH && digits[0] !== 0;
      if (!isShortest || digits.length > LENGTH_BYTES_MAX) {
        throw x509Error(problem);
      }
    }
    if (headerBytes + sizeBytes > this.#rest.length) {
      throw x509Error(problem);
    }
    const raw = this.#rest.subarray(0, headerBytes + sizeBytes);
    this.#rest = this.#rest.subarray(raw.length);
    return { tag, contents: raw.subarray(headerBytes), raw };
  }

  read(tag: number, problem = this.#problem): Element {
    if (!this.has(tag)) {
      throw x509Error(problem);
    }
    return this.next(problem);
  }

  /** A reader of the values inside the next one. */
  enter(tag: number = Tag.sequence, problem = this.#problem): DerReader {
    return new DerReader(this.read(tag, problem).contents, problem);
  }

  /** Calls `read` until nothing is left. */
  all<T>(read: (reader: DerReader) => T): T[] {
    const values: T[] = [];
    while (!this.isEmpty) {
      values.push(read(this));
    }
    return values;
  }

  boolean(problem = this.#problem): boolean {
    const digits = hex(this.read(Tag.boolean, problem).contents);
    if (digits !== '00' && digits !== 'ff') {
      throw x509Error(problem);
    }
    return digits === 'ff';
  }

  integer(problem = this.#problem, tag: number = Tag.integer): bigint {
    const digits = hex(this.read(tag, problem).contents);
    if (NOT_SHORTEST_INTEGER.test(digits)) {
      throw x509Error(problem);
    }
    return BigInt.asIntN(digits.length * 4, BigInt(`0x${digits}`));
  }

  /** Reads an object identifier, and returns it in dotted form. */
  objectIdentifier(problem = this.#problem): string {
    const { contents } = this.read(Tag.objectIdentifier, problem);
    const arcs: number[] = [];
    let arc = 0;
    for (const byte of contents) {
      arc = arc * 128 + (byte & 0x7f);
      if (arc > ARC_MAX || (arc === 0 && byte === 0x80)) {
        throw x509Error(problem);
      }
      if (byte >= 0x80) {
        continue;
      }
      arcs.push(arc);
      arc = 0;
    }
    // The first two arcs are encoded as one number: 40 times the first, plus the second.
    const [both, ...others] = arcs;
    if (both === undefined || arc !== 0) {
      throw x509Error(problem);
    }
    const first = Math.min(Math.floor(both / 40), 2);
    return [first, both - 40 * first, ...others].join('.');
  }

  /** The bits, and how many of the last byte's are unused. */
  bitString(problem = this.#problem): { readonly bytes: Uint8Array; readonly unused: number } {
    const { contents } = this.read(Tag.bitString, problem);
    const [unused = 8] = contents;
    const bytes = contents.subarray(1);
    if (unused > 7) {
      throw x509Error(problem);
    }
    // The unused bits must be zero, and an empty string has none.
    const lastByte = bytes.at(-1) ?? 0xff;
    const unusedMask = (1 << unused) - 1;
    if ((lastByte & unusedMask) !== 0) {
      throw x509Error(problem);
    }
    return { bytes, unused };
  }

  /** Milliseconds since the epoch. */
  time(): number {
    const isUtc = this.has(Tag.utcTime);
    if (!isUtc && !this.has(Tag.generalizedTime)) {
      throw x509Error('unsupported time format');
    }
    const problem = isUtc ? 'malformed UTCTime' : 'malformed GeneralizedTime';
    const digits = latin1(this.next(problem).contents);
    const match = GENERALIZED_TIME.exec(isUtc ? asGeneralizedTime(digits) : digits);
    if (match === null) {
      throw x509Error(problem);
    }
    const [, year, month, day, hour, minute, second, zone = ''] = match;
    const date = `${year}-${month}-${day}`;
    const zoneWithColon = zone.replace(/\d\d$/, ':$&');
    const ms = Date.parse(`${date}T${hour}:${minute}:${second}${zoneWithColon}`);
    // Date.parse takes 30 February for a day of March.
    if (Number.isNaN(ms) || new Date(date).getUTCDate() !== Number(day)) {
      throw x509Error(problem);
    }
    return ms;
  }
}

/** A UTCTime may lack the seconds, and its two digits for the year mean 1950 to 2049 (RFC 5280, section 4.1.2.5.1). */
function asGeneralizedTime(utcTime: string): string {
  const century = Number(utcTime.slice(0, 2)) < 50 ? '20' : '19';
  const withSeconds = utcTime.replace(/^\d{10}(?!\d)/, '$&00');
  return `${century}${withSeconds}`;
}
