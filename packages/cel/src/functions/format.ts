// Upstream: cel-go, ext/formatting.go.
import { formatDuration, formatTimestamp } from '../values/time.ts';
import {
  Duration,
  Failure,
  ListValue,
  MapValue,
  Timestamp,
  TypeValue,
  typeNameOf,
  Uint,
  type Value,
} from '../values/value.ts';
import { formatDouble } from './conversions.ts';
import { declare, type Overload } from './declaration.ts';
import { type Clause, clauseProblem, expandFormat } from './format-clauses.ts';
import { quote } from './strings.ts';

/** `"%s has %d".format([name, count])`, with upstream's clauses: s, d, f, e, b, x, X and o. */
function format(text: string, values: ListValue): Value {
  return expandFormat(text, values.size, (index, clause) => {
    const value = values.at(index);
    return clauseProblem(clause, typeNameOf(value)) ?? write(value, clause);
  });
}

function write(value: Value, { letter, precision = 6 }: Clause): string | Failure {
  if (letter === 's') {
    return formatValue(value);
  }
  if (letter === 'f') {
    return grouped(value as number, precision);
  }
  if (letter === 'e') {
    return scientific(value as number);
  }
  if (typeof value === 'boolean') {
    return value ? '1' : '0';
  }
  const whole = value instanceof Uint ? value.value : value;
  const digits = typeof whole === 'bigint' ? whole.toString(RADIXES[letter]) : hexadecimal(whole);
  return letter === 'X' ? digits.toUpperCase() : digits;
}

const RADIXES: Readonly<Record<string, number>> = { b: 2, o: 8, d: 10, x: 16, X: 16 };

function hexadecimal(value: Value): string {
  const bytes = typeof value === 'string' ? new TextEncoder().encode(value) : (value as Uint8Array);
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** The most fraction digits that `toFixed` produces. */
const DIGITS_MAX = 100;

/** Upstream formats `%f` for the en-US locale, with thousands separators. */
function grouped(value: number, precision: number): string {
  if (!Number.isFinite(value)) {
    return new Intl.NumberFormat('en-US').format(value);
  }
  const digits = Math.min(precision, DIGITS_MAX);
  const [whole = '', fraction] = `${value.toFixed(digits)}${'0'.repeat(precision - digits)}`.split('.');
  const separated = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return fraction === undefined ? separated : `${separated}.${fraction}`;
}

const SUPERSCRIPTS = [...'⁰¹²³⁴⁵⁶⁷⁸⁹'];

/** `%e` always has six fraction digits, whatever the precision. */
function scientific(value: number): string {
  if (!Number.isFinite(value)) {
    return grouped(value, 0);
  }
  const [digits = '', exponent = ''] = value.toExponential(6).split('e');
  const superscript = exponent
    .slice(1)
    .padStart(2, '0')
    .replace(/\d/g, (digit) => SUPERSCRIPTS[Number(digit)] as string);
  return `${digits}×10${exponent.startsWith('-') ? '⁻' : ''}${superscript}`;
}

function formatValue(value: Value): string | Failure {
  return typeof value === 'string' ? value : (formatScalar(value) ?? formatNested(value));
}

/** Formats the scalars that have a plain form; undefined for other values. */
function formatScalar(value: Value): string | undefined {
  if (value === null) {
    return 'null';
  }
  if (typeof value === 'boolean' || typeof value === 'bigint') {
    return String(value);
  }
  if (typeof value === 'number') {
    return formatDouble(value);
  }
  if (value instanceof Uint) {
    return String(value.value);
  }
  if (value instanceof Uint8Array) {
    return new TextDecoder().decode(value);
  }
  if (value instanceof Timestamp) {
    return formatTimestamp(value);
  }
  if (value instanceof Duration) {
    return formatDuration(value);
  }
  return value instanceof TypeValue ? value.name : undefined;
}

/** Inside a list or map, a value is formatted as a CEL literal. */
function formatNested(value: Value): string | Failure {
  if (typeof value === 'string') {
    return quote(value);
  }
  if (typeof value === 'number') {
    return Number.isFinite(value) ? value.toFixed(6) : quote(formatDouble(value));
  }
  if (value instanceof Uint8Array) {
    return `b${quote(new TextDecoder().decode(value))}`;
  }
  if (value instanceof Timestamp) {
    return `timestamp(${quote(formatTimestamp(value))})`;
  }
  if (value instanceof Duration) {
    return `duration(${quote(formatDuration(value))})`;
  }
  if (value instanceof ListValue) {
    return joined([...value].map(formatNested), '[', ']');
  }
  if (value instanceof MapValue) {
    const entries = [...value.keys()].map((key) =>
      joined([formatNested(key), formatNested(value.get(key) as Value)], '', '', ':'),
    );
    return joined(
      entries.sort((one, other) => (String(one) < String(other) ? -1 : 1)),
      '{',
      '}',
    );
  }
  return formatScalar(value) ?? new Failure(`no formatting function for ${typeNameOf(value)}`);
}

function joined(parts: readonly (string | Failure)[], open: string, close: string, separator = ', '): string | Failure {
  return parts.find((part) => part instanceof Failure) ?? `${open}${parts.join(separator)}${close}`;
}

export const formatFunction: readonly Overload[] = declare({ '(string).format(list(dyn)): string': format });
