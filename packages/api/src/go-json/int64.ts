// Integers in JSON values, as Go's decoder keeps them: exact within int64, floating point outside it. A value is a
// `number` wherever that is exact and a `bigint` otherwise, so each integer has one form and `===` compares them.

/** JSON.parse's source text and JSON.rawJSON, which TypeScript's library does not declare yet. */
const json = JSON as unknown as {
  parse(text: string, reviver: (key: string, value: unknown, context: { readonly source: string }) => unknown): unknown;
  rawJSON(text: string): unknown;
};

// Without this JSON.stringify throws on a bigint. A replacer at each call would slow down every object.
Object.defineProperty(BigInt.prototype, 'toJSON', {
  configurable: true,
  writable: true,
  value(this: bigint): unknown {
    return json.rawJSON(String(this));
  },
});

/**
 * The JSON value of an integer: a bigint if it is an int64 beyond ±(2^53-1), else the nearest number.
 * @param digits what `BigInt` takes: decimal digits with an optional sign, or `0x…`, `0o…`, `0b…`
 */
export function jsonInteger(digits: string | bigint): number | bigint {
  const exact = BigInt(digits);
  const nearest = Number(exact);
  return Number.isSafeInteger(nearest) || BigInt.asIntN(64, exact) !== exact ? nearest : exact;
}

/** Whether a JSON value is a number, in either form. */
export function isJsonNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** Whether a JSON value is an integer that Go's int64 can hold. */
export function isInt64(value: unknown): value is number | bigint {
  if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value;
  return Number.isInteger(value) && Math.abs(value as number) < 2 ** 63;
}

/** 2^53 has 16 digits. Written out, because V8 skips through the text only for a pattern without a loop. */
const manyDigits = new RegExp('\\d'.repeat(16));
const longInteger = /(?:^|[\s:,[])-?\d{16,19}(?:$|[\s,\]}])/;

/**
 * `JSON.parse` that keeps the digits of every int64. Only a text with a long integer takes the slow path.
 * @throws SyntaxError as `JSON.parse` does
 */
export function parseJson(text: string): unknown {
  return manyDigits.test(text) && longInteger.test(text) ? json.parse(text, keepDigits) : JSON.parse(text);
}

function keepDigits(_key: string, value: unknown, { source }: { readonly source: string }): unknown {
  const isRounded = typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d{16,19}$/.test(source);
  return isRounded ? jsonInteger(source) : value;
}

/** The integer after this one; wraps around like Go's int64. */
export function nextInt64(value: number | bigint): number | bigint {
  return jsonInteger(BigInt.asIntN(64, BigInt(value) + 1n));
}

/** Orders JSON numbers, for `sort`. Subtraction cannot mix the two forms. */
export function byNumericValue(left: number | bigint, right: number | bigint): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
