/** A component's source of randomness. It is injected, so that a seed reproduces a run. */
export interface Random {
  /** Uniform in [0, 1). */
  next(): number;
  /** Uniform integer in [0, maxExclusive). */
  integer(maxExclusive: number): number;
  /** Random (version 4) UUID. */
  uuid(): string;
  /** `count` random bytes; unpredictable only from `systemRandom`. */
  bytes(count: number): Uint8Array;
}

/** Upstream's alphabet for generated names. It has no vowels or look-alike digits, so it forms no words. */
const NAME_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/** A suffix for generated names, as `generateName` makes it. */
export function randomSuffix(random: Random, length = 5): string {
  let suffix = '';
  for (let i = 0; i < length; i++) {
    suffix += NAME_ALPHABET[random.integer(NAME_ALPHABET.length)];
  }
  return suffix;
}

/** A duration between `baseMs` and `baseMs * (1 + factor)`. */
export function jitter(random: Random, baseMs: number, factor: number): number {
  return baseMs * (1 + random.next() * factor);
}

/** A copy in random order (Fisher-Yates). */
export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const result = [...items];
  for (let last = result.length - 1; last > 0; last--) {
    const other = random.integer(last + 1);
    const drawn = result[other] as T;
    result[other] = result[last] as T;
    result[last] = drawn;
  }
  return result;
}

/** A reproducible generator (mulberry32) for tests and simulations. */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;
  const next = (): number => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x1_0000_0000;
  };
  const bytes = (count: number): Uint8Array => Uint8Array.from({ length: count }, () => Math.floor(next() * 256));
  return {
    next,
    integer: (maxExclusive) => Math.floor(next() * maxExclusive),
    uuid: () => randomUuid(next),
    bytes,
  };
}

const HEX_BYTES = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

function randomUuid(next: () => number): string {
  let text = '';
  for (let at = 0; at < 16; at++) {
    let byte = Math.floor(next() * 256);
    // RFC 9562 puts the version, 4, into byte 6, and the variant into byte 8.
    if (at === 6) {
      byte = (byte & 0x0f) | 0x40;
    }
    if (at === 8) {
      byte = (byte & 0x3f) | 0x80;
    }
    if (at === 4 || at === 6 || at === 8 || at === 10) {
      text += '-';
    }
    text += HEX_BYTES[byte];
  }
  return text;
}
