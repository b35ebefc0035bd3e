// Reads DER (X.690) as strictly as Go's cryptobyte: one-byte tags, and lengths and integers in their shortest form.
import { Tag } from './der-writer.ts';

export interface Element {
  readonly tag: number;
  readonly contents: Uint8Array;
  /** With tag and length. */
  readonly raw: Uint8Array;
}

const LENGTH_BYTES_MAX = 4;
const ARC_MAX = 2 ** 31 - 1;
const CHARACTERS_PER_CALL = 8_192;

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
    const [tag = 0x1f, first = 0x80] = this.#rest;
    const header = first < 0x80 ? 2 : 2 + first - 0x80;
    const digits = this.#rest.subarray(2, header);
    const size = first < 0x80 ? first : digits.reduce((sum, digit) => sum * 256 + digit, 0);
    const isShortest = first < 0x80 || (size >= 0x80 && digits[0] !== 0 && digits.length <= LENGTH_BYTES_MAX);
    if ((tag & 0x1f) === 0x1f || !isShortest || header + size > this.#rest.length) throw x509Error(problem);
    const raw = this.#rest.subarray(0, header + size);
    this.#rest = this.#rest.subarray(raw.length);
    return { tag, contents: raw.subarray(header), raw };
  }

  read(tag: number, problem = this.#problem): Element {
    if (!this.has(tag)) throw x509Error(problem);
    return this.next(problem);
  }

  /** A reader of the values inside the next one. */
  enter(tag: number = Tag.sequence, problem = this.#problem): DerReader {
    return new DerReader(this.read(tag, problem).contents, problem);
  }

  /** Calls `read` until nothing is left. */
  all<T>(read: (reader: DerReader) => T): T[] {
    const values: T[] = [];
    while (!this.isEmpty) values.push(read(this));
    return values;
  }

  boolean(problem = this.#problem): boolean {
    const digits = hex(this.read(Tag.boolean, problem).contents);
    if (digits !== '00' && digits !== 'ff') throw x509Error(problem);
    return digits === 'ff';
  }

  integer(problem = this.#problem, tag: number = Tag.integer): bigint {
    const digits = hex(this.read(tag, problem).contents);
    if (/^(?:$|00[0-7]|ff[89a-f])/.test(digits)) throw x509Error(problem);
    return BigInt.asIntN(digits.length * 4, BigInt(`0x${digits}`));
  }

  /** In dotted form. */
  objectIdentifier(problem = this.#problem): string {
    const { contents } = this.read(Tag.objectIdentifier, problem);
    const arcs: number[] = [];
    let arc = 0;
    for (const byte of contents) {
      arc = arc * 128 + (byte & 0x7f);
      if (arc > ARC_MAX || (arc === 0 && byte === 0x80)) throw x509Error(problem);
      if (byte >= 0x80) continue;
      arcs.push(arc);
      arc = 0;
    }
    const [both, ...others] = arcs;
    if (both === undefined || arc !== 0) throw x509Error(problem);
    const first = Math.min(Math.floor(both / 40), 2);
    return [first, both - 40 * first, ...others].join('.');
  }

  /** The bits, and how many of the last byte's are unused. */
  bitString(problem = this.#problem): { readonly bytes: Uint8Array; readonly unused: number } {
    const { contents } = this.read(Tag.bitString, problem);
    const [unused = 8] = contents;
    const bytes = contents.subarray(1);
    if (unused > 7 || ((bytes.at(-1) ?? 0xff) & ((1 << unused) - 1)) !== 0) throw x509Error(problem);
    return { bytes, unused };
  }

  /** Milliseconds since the epoch. */
  time(): number {
    const isUtc = this.has(Tag.utcTime);
    if (!isUtc && !this.has(Tag.generalizedTime)) throw x509Error('unsupported time format');
    const problem = isUtc ? 'malformed UTCTime' : 'malformed GeneralizedTime';
    const digits = latin1(this.next(problem).contents);
    const whole = isUtc ? `${digits < '5' ? 20 : 19}${digits.replace(/^\d{10}(?!\d)/, '$&00')}` : digits;
    const [, year, month, day, hour, minute, second, zone = ''] =
      /^(\d{4})(\d\d)(\d\d)([01]\d|2[0-3])(\d\d)(\d\d)(Z|[+-](?!0000)\d{4})$/.exec(whole) ?? [];
    const ms = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}${zone.replace(/\d\d$/, ':$&')}`);
    // Date.parse takes 30 February for a day of March.
    if (Number.isNaN(ms) || new Date(`${year}-${month}-${day}`).getUTCDate() !== Number(day)) throw x509Error(problem);
    return ms;
  }
}
