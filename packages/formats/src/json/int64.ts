// Integers in JSON values, as Go's decoder keeps them: exact within int64, floating point outside it. A value is a
// `number` wherever that is exact and a `bigint` otherwise, so each integer has one form and `===` compares them.

/** TypeScript's library does not declare it yet. */
const json = JSON as unknown as { rawJSON(text: string): unknown };

// This is the package's one side effect. Without it JSON.stringify throws on a bigint, and a replacer at each call
// would slow down every object.
//
// It runs on import, and not by a call from each program, because whoever parses an object with `parseJson` or reads
// YAML may hand it to any JSON.stringify later: the daemons, kubectl, the simulation and the tests. A program that
// forgot the call would work until the first integer beyond 2^53. Here the module that makes such values also makes
// them printable.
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
  if (typeof value === 'bigint') {
    return BigInt.asIntN(64, value) === value;
  }
  return Number.isInteger(value) && Math.abs(value as number) < 2 ** 63;
}

/** 2^53 has 16 digits. Written out, V8 finds them seven times faster than with `{16}`: in about 1 µs for a pod. */
const manyDigits = new RegExp('\\d'.repeat(16));
/** Strings, so that digits inside them are passed over, and integers that may be an int64 beyond 2^53. */
const stringOrLongInteger = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])-?\d{16,19}(?![\d.eE])/g;

/**
 * `JSON.parse` that keeps the digits of every int64. Only a text with a number beyond 2^53 is parsed a second time, with
 * its long integers in quotes. A reviver could read the digits too, but takes seconds for a request of 3 MB.
 * @throws SyntaxError as `JSON.parse` does
 */
export function parseJson(source: string): unknown {
  const text = withoutLoneSurrogates(source);
  if (!manyDigits.test(text)) {
    return JSON.parse(text);
  }
  const root = [JSON.parse(text)];
  if (hasRounded(root)) {
    const quoted = text.replace(stringOrLongInteger, (found) => (found[0] === '"' ? found : `"${found}"`));
    restoreDigits(root, [JSON.parse(quoted)]);
  }
  return root[0];
}

const SURROGATE = /\\u[dD][89a-fA-F]/;
/** Any escape sequence. A whole surrogate pair counts as one, and half of a pair is captured. */
const ESCAPE = /\\(?:u[dD][89abAB]..\\u[dD][c-fC-F]..|(u[dD][89a-fA-F][\da-fA-F]{2})|.)/g;

/** Go decodes half of a surrogate pair as U+FFFD. Kept, it would have no UTF-8, and some clients could not read it. */
function withoutLoneSurrogates(text: string): string {
  if (!SURROGATE.test(text)) {
    return text;
  }
  return text.replace(ESCAPE, (found, lone) => (lone === undefined ? found : '\\ufffd'));
}

type Container = Record<string | number, unknown>;

/** This and `restoreDigits` do not recurse: the nesting of the text is not checked yet. */
function hasRounded(root: object): boolean {
  const waiting: unknown[] = [root];
  while (waiting.length > 0) {
    const container = waiting.pop() as Container;
    if (Array.isArray(container)) {
      for (const value of container) {
        if (isRounded(value)) {
          return true;
        }
        if (typeof value === 'object' && value !== null) {
          waiting.push(value);
        }
      }
    } else {
      for (const key in container) {
        const value = container[key];
        if (isRounded(value)) {
          return true;
        }
        if (typeof value === 'object' && value !== null) {
          waiting.push(value);
        }
      }
    }
  }
  return false;
}

function isRounded(value: unknown): boolean {
  return typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER;
}

/** Where `root` has a number and `quotedRoot` a string, the string has the digits. */
function restoreDigits(root: object, quotedRoot: object): void {
  const waiting = [[root, quotedRoot]] as [Container, Container][];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    const [container, quoted] = next;
    for (const key of Array.isArray(container) ? container.keys() : Object.keys(container)) {
      const value = container[key];
      const digits = quoted[key];
      if (typeof value === 'number' && typeof digits === 'string') {
        container[key] = jsonInteger(digits);
      } else if (typeof value === 'object' && value !== null) {
        waiting.push([value as Container, digits as Container]);
      }
    }
  }
}

/** The integer after this one; wraps around like Go's int64. */
export function nextInt64(value: number | bigint): number | bigint {
  return jsonInteger(BigInt.asIntN(64, BigInt(value) + 1n));
}

/** Orders JSON numbers, for `sort`. Subtraction cannot mix the two forms. */
export function byNumericValue(left: number | bigint, right: number | bigint): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
