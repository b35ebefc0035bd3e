// Exact resource amounts: `250m`, `1.5Gi`, `2e3`.
// Upstream: k8s.io/apimachinery/pkg/api/resource/quantity.go.

export type QuantityFormat = 'decimalSI' | 'binarySI' | 'decimalExponent';

export interface Quantity {
  /** The exact amount in billionths, which is also upstream's precision. */
  readonly nano: bigint;
  /** The notation of the canonical string. */
  readonly format: QuantityFormat;
}

export class QuantityFormatError extends Error {
  override readonly name = 'QuantityFormatError';
}

const NANOS_PER_UNIT = 1_000_000_000n;
/** Larger amounts count as this one. */
const NANOS_MAX = (2n ** 63n - 1n) * NANOS_PER_UNIT;

const decimalExponents: Readonly<Record<string, number>> = {
  n: -9,
  u: -6,
  m: -3,
  '': 0,
  k: 3,
  M: 6,
  G: 9,
  T: 12,
  P: 15,
  E: 18,
};
const binaryPowers: Readonly<Record<string, bigint>> = { Ki: 10n, Mi: 20n, Gi: 30n, Ti: 40n, Pi: 50n, Ei: 60n };
const decimalSuffixes = new Map(Object.entries(decimalExponents).map(([suffix, exponent]) => [exponent, suffix]));
const binarySuffixes = ['', ...Object.keys(binaryPowers)];

const shape = /^([+-]?)(\d*)(?:\.(\d*))?([eEinumkKMGTP]*)([-+]?\d*)$/;
const WRONG_FORMAT = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

/**
 * @param value a string, or the number that JSON allows in its place
 * @throws QuantityFormatError with upstream's message
 */
export function parseQuantity(value: string | number): Quantity {
  const text = String(value);
  let quantity = parseCache.get(text);
  if (quantity === undefined) {
    quantity = parse(text);
    if (parseCache.size >= CACHE_ENTRIES_MAX) {
      parseCache.clear();
    }
    if (text.length <= CACHED_LENGTH_MAX) {
      parseCache.set(text, quantity);
    }
  }
  return quantity;
}

/** A parse cache: a cluster has few distinct quantities, and each is read many times per pod. */
const parseCache = new Map<string, Quantity>();
const CACHE_ENTRIES_MAX = 1_024;
const CACHED_LENGTH_MAX = 12;

/** Limits the input, because converting digits to a bigint takes superlinear time. */
const LENGTH_MAX = 1_024;

interface Suffix {
  readonly format: QuantityFormat;
  /** The suffix multiplies by ten to this power. */
  readonly exponent: number;
  /** The suffix multiplies by two to this power. */
  readonly shift: bigint;
}

interface Parts extends Suffix {
  readonly sign: string;
  readonly whole: string;
  readonly fraction: string;
}

function partsOf(text: string): Parts {
  if (text.length > LENGTH_MAX) {
    throw new QuantityFormatError(`quantities must have at most ${LENGTH_MAX} characters`);
  }
  const parts = shape.exec(text);
  const [, sign = '', whole = '', fraction = '', letters = '', power = ''] = parts ?? [];
  if (parts === null || (whole === '' && fraction === '')) {
    throw new QuantityFormatError(WRONG_FORMAT);
  }
  return { sign, whole, fraction, ...parseSuffix(letters, power) };
}

function parse(text: string): Quantity {
  const { sign, whole, fraction, format, exponent, shift } = partsOf(text);
  const digits = BigInt(whole + fraction);
  // Beyond this bound every amount is rounded up to 1n or capped anyway. It keeps `10n ** exponent` cheap.
  const bound = whole.length + fraction.length + 20;
  const scale = Math.max(-bound, Math.min(bound, exponent)) - fraction.length + 9;
  let nano = scale >= 0 ? (digits << shift) * 10n ** BigInt(scale) : divideUp(digits << shift, 10n ** BigInt(-scale));
  if (nano > NANOS_MAX) {
    nano = NANOS_MAX;
  }
  return { nano: sign === '-' ? -nano : nano, format };
}

function parseSuffix(letters: string, power: string): Suffix {
  if ((letters === 'e' || letters === 'E') && power !== '' && power !== '+' && power !== '-') {
    const exponent = Number(power);
    if (Math.abs(exponent) >= 2 ** 31) {
      throw new QuantityFormatError("unable to parse quantity's suffix");
    }
    return { format: 'decimalExponent', exponent, shift: 0n };
  }
  const exponent = decimalExponents[letters];
  const shift = binaryPowers[letters];
  if (power !== '' || (exponent === undefined && shift === undefined)) {
    throw new QuantityFormatError("unable to parse quantity's suffix");
  }
  return shift === undefined
    ? { format: 'decimalSI', exponent: exponent ?? 0, shift: 0n }
    : { format: 'binarySI', exponent: 0, shift };
}

/** The canonical string: no fraction, and the largest suffix that keeps the value exact. */
export function formatQuantity({ nano, format }: Quantity): string {
  if (nano === 0n) {
    return '0';
  }
  const small = nano > -1024n * NANOS_PER_UNIT && nano < 1024n * NANOS_PER_UNIT;
  if (format === 'binarySI' && !small && nano % NANOS_PER_UNIT === 0n) {
    return formatBinary(nano);
  }
  let exponent = -9;
  let mantissa = nano;
  while (exponent < 18 && mantissa % 1000n === 0n) {
    mantissa /= 1000n;
    exponent += 3;
  }
  if (format === 'decimalExponent') {
    return exponent === 0 ? `${mantissa}` : `${mantissa}e${exponent}`;
  }
  return `${mantissa}${decimalSuffixes.get(exponent) ?? ''}`;
}

function formatBinary(nano: bigint): string {
  let mantissa = nano / NANOS_PER_UNIT;
  let index = 0;
  while (index < binarySuffixes.length - 1 && mantissa % 1024n === 0n) {
    mantissa /= 1024n;
    index += 1;
  }
  return `${mantissa}${binarySuffixes[index]}`;
}

/** The fast path: strings with at most three digits are already canonical. */
const plainlyCanonical = /^(?:0|[1-9]\d{0,2}(?:[numkMGTP]|[KMGTP]i)?)$/;

/**
 * The text with which upstream stores and returns a quantity. That is the canonical string, except for some spellings
 * that it takes for canonical and keeps, such as `1.125`, `+2` and `1E6`. They must be kept here too: controllers compare
 * the bytes of a template with those in its ControllerRevision, which no API server rewrites.
 * @throws QuantityFormatError
 */
export function canonicalQuantity(value: string | number): string {
  if (typeof value === 'string' && plainlyCanonical.test(value)) {
    return value;
  }
  const quantity = parseQuantity(value);
  const text = String(value);
  const parts = partsOf(text);
  if (isKeptSpelling(parts)) {
    return text;
  }
  const isCapped = quantity.nano === NANOS_MAX || quantity.nano === -NANOS_MAX;
  return isCapped && parts.format !== 'binarySI' ? formatUncapped(parts) : formatQuantity(quantity);
}

/** These are the conditions of the fast path in upstream's ParseQuantity, which has room for 18 digits. */
function isKeptSpelling({ whole, fraction, format, exponent, shift }: Parts): boolean {
  const number = whole.replace(/^0+/, '') || '0';
  if (format === 'binarySI') {
    const digitsMax = 14 - (Number(shift) * 3) / 10;
    return fraction === '' && number.length <= digitsMax && BigInt(number) % 8n !== 0n;
  }
  const digits = number + fraction;
  const scale = exponent - fraction.length;
  return digits.length <= 18 && scale >= -9 && scale % 3 === 0 && !digits.startsWith('0') && !digits.endsWith('000');
}

/** Upstream caps only binary amounts. The exponent may be too large to compute with, so this works on the text. */
function formatUncapped({ sign, whole, fraction, format, exponent }: Parts): string {
  const digits = (whole + fraction).replace(/^0+/, '');
  const significant = digits.replace(/0+$/, '');
  const scale = exponent - fraction.length + digits.length - significant.length;
  if (scale < -9) {
    return formatQuantity({ nano: sign === '-' ? -NANOS_MAX : NANOS_MAX, format });
  }
  const shown = Math.min(Math.floor(scale / 3) * 3, format === 'decimalSI' ? 18 : Number.POSITIVE_INFINITY);
  const mantissa = `${sign === '-' ? '-' : ''}${significant}${'0'.repeat(scale - shown)}`;
  if (format === 'decimalSI') {
    return `${mantissa}${decimalSuffixes.get(shown)}`;
  }
  return shown === 0 ? mantissa : `${mantissa}e${shown}`;
}

/**
 * Whole units, fractions rounded up.
 * @throws QuantityFormatError
 */
export function quantityValue(value: string | number): number {
  return Number(divideUp(parseQuantity(value).nano, NANOS_PER_UNIT));
}

/**
 * Thousandths, finer parts rounded up: CPU in millicores.
 * @throws QuantityFormatError
 */
export function milliValue(value: string | number): number {
  if (typeof value === 'string' && /^\d{1,12}m?$/.test(value)) {
    return value.endsWith('m') ? Number(value.slice(0, -1)) : Number(value) * 1000;
  }
  return Number(divideUp(parseQuantity(value).nano, 1_000_000n));
}

/**
 * The amount as a floating-point number, for ratios and displays.
 * @throws QuantityFormatError
 */
export function quantityToNumber(value: string | number): number {
  const { nano } = parseQuantity(value);
  return Number(nano / NANOS_PER_UNIT) + Number(nano % NANOS_PER_UNIT) / 1e9;
}

/** @param value whole units */
export function quantityOf(value: number, format: QuantityFormat = 'decimalSI'): string {
  return formatQuantity({ nano: BigInt(value) * NANOS_PER_UNIT, format });
}

/** @param value thousandths */
export function quantityOfMilli(value: number, format: QuantityFormat = 'decimalSI'): string {
  return formatQuantity({ nano: BigInt(value) * 1_000_000n, format });
}

/**
 * The sum, in the format of the first non-zero operand.
 * @throws QuantityFormatError
 */
export function addQuantities(a: string | number, b: string | number): string {
  const left = parseQuantity(a);
  const right = parseQuantity(b);
  return formatQuantity({ nano: left.nano + right.nano, format: left.nano === 0n ? right.format : left.format });
}

/**
 * The difference, which may be negative.
 * @throws QuantityFormatError
 */
export function subtractQuantities(a: string | number, b: string | number): string {
  const left = parseQuantity(a);
  const right = parseQuantity(b);
  return formatQuantity({ nano: left.nano - right.nano, format: left.nano === 0n ? right.format : left.format });
}

/**
 * Negative, zero or positive as `a` is less than, equal to or greater than `b`.
 * @throws QuantityFormatError
 */
export function compareQuantities(a: string | number, b: string | number): number {
  const left = parseQuantity(a).nano;
  const right = parseQuantity(b).nano;
  return left < right ? -1 : left > right ? 1 : 0;
}

/** Divides, rounding away from zero as upstream does. */
function divideUp(value: bigint, by: bigint): bigint {
  const rest = value % by;
  if (rest === 0n) {
    return value / by;
  }
  return value / by + (value < 0n ? -1n : 1n);
}
