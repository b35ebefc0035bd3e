// Upstream: cel-go, common/stdlib/standard.go.

import { ownValue } from '@wherry/formats';
import {
  formatDuration,
  formatTimestamp,
  localTimeIn,
  parseDuration,
  parseTimestamp,
  timestamp,
} from '../values/time.ts';
import {
  type Duration,
  Failure,
  sizeOf,
  type Timestamp,
  TypeValue,
  typeNameOf,
  Uint,
  type Value,
} from '../values/value.ts';
import { int, uint } from './arithmetic.ts';
import { declare, type Overload } from './declaration.ts';

const SECOND = 1_000_000_000n;

const identity = (value: Value): Value => value;
const size = (value: Value): Value => BigInt(sizeOf(value));
const conversionError = (from: string, to: string): Failure =>
  new Failure(`type conversion error from '${from}' to '${to}'`);

/** Formats as Go's `%g` does: the shortest form, with an exponent for very large and very small values. */
export function formatDouble(value: number): string {
  if (!Number.isFinite(value)) {
    return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  }
  const size = Math.abs(value);
  if (size !== 0 && (size < 1e-4 || size >= 1e6)) {
    return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
  }
  return Object.is(value, -0) ? '-0' : String(value);
}

const BOOLS: Readonly<Record<string, boolean>> = {
  ...Object.fromEntries(['1', 't', 'T', 'true', 'TRUE', 'True'].map((text) => [text, true])),
  ...Object.fromEntries(['0', 'f', 'F', 'false', 'FALSE', 'False'].map((text) => [text, false])),
};

const conversions = declare({
  'int(int): int': identity,
  'int(uint): int': (value: Uint) => int(value.value),
  'int(double): int': (value: number) =>
    Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : new Failure('integer overflow'),
  'int(string): int': (text: string) =>
    /^[+-]?0*\d{1,19}$/.test(text)
      ? orConversionError(int(BigInt(text.replace('+', ''))), 'int')
      : conversionError('string', 'int'),
  'int(timestamp): int': ({ nanos }: Timestamp) => (nanos - (((nanos % SECOND) + SECOND) % SECOND)) / SECOND,
  'int(duration): int': ({ nanos }: Duration) => nanos,
  'uint(uint): uint': identity,
  'uint(int): uint': uint,
  'uint(double): uint': (value: number) =>
    value > -1 && value < 2 ** 64 ? new Uint(BigInt(Math.trunc(value))) : new Failure('unsigned integer overflow'),
  'uint(string): uint': (text: string) =>
    /^0*\d{1,20}$/.test(text) ? orConversionError(uint(BigInt(text)), 'uint') : conversionError('string', 'uint'),
  'double(double): double': identity,
  'double(int): double': (value: bigint) => Number(value),
  'double(uint): double': (value: Uint) => Number(value.value),
  'double(string): double': (text: string) =>
    /^[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?$|^[+-]?inf(inity)?$|^nan$/i.test(text)
      ? parseDouble(text)
      : conversionError('string', 'double'),
  'bool(bool): bool': identity,
  'bool(string): bool': (text: string) => ownValue(BOOLS, text) ?? conversionError('string', 'bool'),
  'string(string): string': identity,
  'string(bool): string': String,
  'string(int): string': String,
  'string(uint): string': (value: Uint) => String(value.value),
  'string(double): string': formatDouble,
  'string(bytes): string': (value: Uint8Array) => {
    try {
      return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(value);
    } catch {
      return new Failure('invalid UTF-8 in bytes, cannot convert to string');
    }
  },
  'string(timestamp): string': formatTimestamp,
  'string(duration): string': formatDuration,
  'bytes(bytes): bytes': identity,
  'bytes(string): bytes': (text: string) => new TextEncoder().encode(text),
  'duration(duration): duration': identity,
  'duration(string): duration': (text: string) =>
    parseDuration(text) ?? conversionError('string', 'google.protobuf.Duration'),
  'timestamp(timestamp): timestamp': identity,
  'timestamp(int): timestamp': (seconds: bigint) => timestamp(seconds * SECOND),
  'timestamp(string): timestamp': (text: string) =>
    parseTimestamp(text) ?? conversionError('string', 'google.protobuf.Timestamp'),
  'dyn(A): dyn': identity,
  'type(A): type(A)': (value: Value) => new TypeValue(typeNameOf(value)),
});

const orConversionError = (value: Value, to: string): Value =>
  value instanceof Failure ? conversionError('string', to) : value;

function parseDouble(text: string): number {
  if (/nan/i.test(text)) {
    return Number.NaN;
  }
  return /inf/i.test(text) ? (text.startsWith('-') ? -Infinity : Infinity) : Number(text);
}

const sizes = declare(
  Object.fromEntries(
    ['string', 'bytes', 'list(A)', 'map(A, B)'].flatMap((type) => [
      [`size(${type}): int`, size],
      [`(${type}).size(): int`, size],
    ]),
  ),
);

type LocalTime = Exclude<ReturnType<typeof localTimeIn>, Failure>;
const startOfYear = (local: LocalTime): number => Date.UTC(local.getUTCFullYear(), 0, 1);

const FIELDS: Readonly<Record<string, (local: LocalTime) => number>> = {
  getFullYear: (local) => local.getUTCFullYear(),
  getMonth: (local) => local.getUTCMonth(),
  getDayOfYear: (local) => Math.floor((local.getTime() - startOfYear(local)) / 86_400_000),
  getDayOfMonth: (local) => local.getUTCDate() - 1,
  getDate: (local) => local.getUTCDate(),
  getDayOfWeek: (local) => local.getUTCDay(),
  getHours: (local) => local.getUTCHours(),
  getMinutes: (local) => local.getUTCMinutes(),
  getSeconds: (local) => local.getUTCSeconds(),
  getMilliseconds: (local) => local.getUTCMilliseconds(),
};

const timestampAccessors = Object.entries(FIELDS).flatMap(([name, field]) => {
  const read = (time: Timestamp, zone?: string): Value => {
    const local = localTimeIn(time, zone);
    return local instanceof Failure ? local : BigInt(field(local));
  };
  return declare({ [`(timestamp).${name}(): int`]: read, [`(timestamp).${name}(string): int`]: read });
});

const durationAccessors = declare({
  '(duration).getHours(): int': ({ nanos }: Duration) => nanos / (3600n * SECOND),
  '(duration).getMinutes(): int': ({ nanos }: Duration) => nanos / (60n * SECOND),
  '(duration).getSeconds(): int': ({ nanos }: Duration) => nanos / SECOND,
  '(duration).getMilliseconds(): int': ({ nanos }: Duration) => nanos / 1_000_000n,
});

/** Type conversions, `size`, and the accessors of timestamps and durations. */
export const conversionFunctions: readonly Overload[] = [
  ...conversions,
  ...sizes,
  ...timestampAccessors,
  ...durationAccessors,
];
