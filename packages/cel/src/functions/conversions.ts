import { ownValue } from '@wherry/formats';
import { clockIn, formatDuration, formatTimestamp, parseDuration, parseTimestamp, timestamp } from '../values/time.ts';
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
import { declare, type Overload } from './declaration.ts';

const SECOND = 1_000_000_000n;
const INT_MAX = 2n ** 63n - 1n;
const UINT_MAX = 2n ** 64n - 1n;

const identity = (value: Value): Value => value;
const size = (value: Value): Value => BigInt(sizeOf(value));
const cannot = (from: string, to: string): Failure => new Failure(`type conversion error from '${from}' to '${to}'`);

const intFrom = (value: bigint): Value =>
  value > INT_MAX || value < -INT_MAX - 1n ? new Failure('integer overflow') : value;
const uintFrom = (value: bigint): Value =>
  value > UINT_MAX || value < 0n ? new Failure('unsigned integer overflow') : new Uint(value);

/** As Go writes a double where it shows it: short, with an exponent for the very large and small. */
export function formatDouble(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  const size = Math.abs(value);
  if (size !== 0 && (size < 1e-4 || size >= 1e6)) return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
  return Object.is(value, -0) ? '-0' : String(value);
}

const BOOLS: Readonly<Record<string, boolean>> = {
  ...Object.fromEntries(['1', 't', 'T', 'true', 'TRUE', 'True'].map((text) => [text, true])),
  ...Object.fromEntries(['0', 'f', 'F', 'false', 'FALSE', 'False'].map((text) => [text, false])),
};

const conversions = declare({
  'int(int): int': identity,
  'int(uint): int': (value: Uint) => intFrom(value.value),
  'int(double): int': (value: number) =>
    Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : new Failure('integer overflow'),
  'int(string): int': (text: string) =>
    /^[+-]?\d+$/.test(text) ? fitting(intFrom(BigInt(text.replace('+', ''))), 'int') : cannot('string', 'int'),
  'int(timestamp): int': ({ nanos }: Timestamp) => (nanos - (((nanos % SECOND) + SECOND) % SECOND)) / SECOND,
  'int(duration): int': ({ nanos }: Duration) => nanos,
  'uint(uint): uint': identity,
  'uint(int): uint': uintFrom,
  'uint(double): uint': (value: number) =>
    value > -1 && value < 2 ** 64 ? new Uint(BigInt(Math.trunc(value))) : new Failure('unsigned integer overflow'),
  'uint(string): uint': (text: string) =>
    /^\d+$/.test(text) ? fitting(uintFrom(BigInt(text)), 'uint') : cannot('string', 'uint'),
  'double(double): double': identity,
  'double(int): double': (value: bigint) => Number(value),
  'double(uint): double': (value: Uint) => Number(value.value),
  'double(string): double': (text: string) =>
    /^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$|^[+-]?inf(inity)?$|^nan$/i.test(text)
      ? doubleOf(text)
      : cannot('string', 'double'),
  'bool(bool): bool': identity,
  'bool(string): bool': (text: string) => ownValue(BOOLS, text) ?? cannot('string', 'bool'),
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
  'duration(string): duration': (text: string) => parseDuration(text) ?? cannot('string', 'google.protobuf.Duration'),
  'timestamp(timestamp): timestamp': identity,
  'timestamp(int): timestamp': (seconds: bigint) => timestamp(seconds * SECOND),
  'timestamp(string): timestamp': (text: string) =>
    parseTimestamp(text) ?? cannot('string', 'google.protobuf.Timestamp'),
  'dyn(A): dyn': identity,
  'type(A): type(A)': (value: Value) => new TypeValue(typeNameOf(value)),
});

const fitting = (value: Value, to: string): Value => (value instanceof Failure ? cannot('string', to) : value);

function doubleOf(text: string): number {
  if (/nan/i.test(text)) return Number.NaN;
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

type Clock = Exclude<ReturnType<typeof clockIn>, Failure>;
const startOfYear = (clock: Clock): number => Date.UTC(clock.getUTCFullYear(), 0, 1);

const FIELDS: Readonly<Record<string, (clock: Clock) => number>> = {
  getFullYear: (clock) => clock.getUTCFullYear(),
  getMonth: (clock) => clock.getUTCMonth(),
  getDayOfYear: (clock) => Math.floor((clock.getTime() - startOfYear(clock)) / 86_400_000),
  getDayOfMonth: (clock) => clock.getUTCDate() - 1,
  getDate: (clock) => clock.getUTCDate(),
  getDayOfWeek: (clock) => clock.getUTCDay(),
  getHours: (clock) => clock.getUTCHours(),
  getMinutes: (clock) => clock.getUTCMinutes(),
  getSeconds: (clock) => clock.getUTCSeconds(),
  getMilliseconds: (clock) => clock.getUTCMilliseconds(),
};

const clocks = Object.entries(FIELDS).flatMap(([name, field]) => {
  const read = (moment: Timestamp, zone?: string): Value => {
    const clock = clockIn(moment, zone);
    return clock instanceof Failure ? clock : BigInt(field(clock));
  };
  return declare({ [`(timestamp).${name}(): int`]: read, [`(timestamp).${name}(string): int`]: read });
});

const spans = declare({
  '(duration).getHours(): int': ({ nanos }: Duration) => nanos / (3600n * SECOND),
  '(duration).getMinutes(): int': ({ nanos }: Duration) => nanos / (60n * SECOND),
  '(duration).getSeconds(): int': ({ nanos }: Duration) => nanos / SECOND,
  '(duration).getMilliseconds(): int': ({ nanos }: Duration) => nanos / 1_000_000n,
});

/** Between types, sizes, and the fields of moments and spans. */
export const conversionFunctions: readonly Overload[] = [...conversions, ...sizes, ...clocks, ...spans];
