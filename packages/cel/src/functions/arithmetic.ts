// Upstream: cel-go, common/stdlib/standard.go.
import { compare, equal } from '../values/equality.ts';
import { duration, timestamp } from '../values/time.ts';
import {
  ArrayList,
  type Duration,
  Failure,
  isInt,
  isUint,
  type ListValue,
  type MapValue,
  NO_OVERLOAD,
  type Timestamp,
  Uint,
  type Value,
} from '../values/value.ts';
import { declare, type Overload } from './declaration.ts';

export const int = (value: bigint): Value => (isInt(value) ? value : new Failure('integer overflow'));
export const uint = (value: bigint): Value =>
  isUint(value) ? new Uint(value) : new Failure('unsigned integer overflow');

const byZero = new Failure('division by zero');
const modulusByZero = new Failure('modulus by zero');

const numbers = declare({
  '_+_(int, int): int': (a: bigint, b: bigint) => int(a + b),
  '_+_(uint, uint): uint': (a: Uint, b: Uint) => uint(a.value + b.value),
  '_+_(double, double): double': (a: number, b: number) => a + b,
  '_-_(int, int): int': (a: bigint, b: bigint) => int(a - b),
  '_-_(uint, uint): uint': (a: Uint, b: Uint) => uint(a.value - b.value),
  '_-_(double, double): double': (a: number, b: number) => a - b,
  '_*_(int, int): int': (a: bigint, b: bigint) => int(a * b),
  '_*_(uint, uint): uint': (a: Uint, b: Uint) => uint(a.value * b.value),
  '_*_(double, double): double': (a: number, b: number) => a * b,
  '_/_(int, int): int': (a: bigint, b: bigint) => (b === 0n ? byZero : int(a / b)),
  '_/_(uint, uint): uint': (a: Uint, b: Uint) => (b.value === 0n ? byZero : uint(a.value / b.value)),
  '_/_(double, double): double': (a: number, b: number) => a / b,
  '_%_(int, int): int': (a: bigint, b: bigint) => (b === 0n ? modulusByZero : int(a % b)),
  '_%_(uint, uint): uint': (a: Uint, b: Uint) => (b.value === 0n ? modulusByZero : uint(a.value % b.value)),
  '-_(int): int': (a: bigint) => int(-a),
  '-_(double): double': (a: number) => -a,
  '!_(bool): bool': (a: boolean) => !a,
  '@not_strictly_false(bool): bool': (a: boolean) => a,
});

const concatenationAndTime = declare({
  '_+_(string, string): string': (a: string, b: string) => a + b,
  '_+_(bytes, bytes): bytes': (a: Uint8Array, b: Uint8Array) => Uint8Array.from([...a, ...b]),
  '_+_(list(A), list(A)): list(A)': (a: ListValue, b: ListValue) => a.concat?.(b) ?? new ArrayList([...a, ...b]),
  '_+_(timestamp, duration): timestamp': (a: Timestamp, b: Duration) => timestamp(a.nanos + b.nanos, a.offsetMinutes),
  '_+_(duration, timestamp): timestamp': (a: Duration, b: Timestamp) => timestamp(a.nanos + b.nanos, b.offsetMinutes),
  '_+_(duration, duration): duration': (a: Duration, b: Duration) => duration(a.nanos + b.nanos),
  '_-_(timestamp, timestamp): duration': (a: Timestamp, b: Timestamp) => duration(a.nanos - b.nanos),
  '_-_(timestamp, duration): timestamp': (a: Timestamp, b: Duration) => timestamp(a.nanos - b.nanos, a.offsetMinutes),
  '_-_(duration, duration): duration': (a: Duration, b: Duration) => duration(a.nanos - b.nanos),
});

const ORDERED = ['bool', 'int', 'uint', 'double', 'string', 'bytes', 'timestamp', 'duration'].map((type) => [
  type,
  type,
]);
const CROSS_TYPE = ['int', 'uint', 'double'].flatMap((one, _, all) =>
  all.filter((other) => other !== one).map((other) => [one, other]),
);

const comparisons = Object.entries({
  '_<_': (order: number) => order < 0,
  '_<=_': (order: number) => order <= 0,
  '_>_': (order: number) => order > 0,
  '_>=_': (order: number) => order >= 0,
}).flatMap(([name, holds]) => {
  const call = (a: Value, b: Value): Value => {
    const order = compare(a, b);
    if (order !== undefined) {
      return holds(order);
    }
    return Number.isNaN(a) || Number.isNaN(b) ? new Failure('NaN values cannot be ordered') : NO_OVERLOAD;
  };
  return declare(
    Object.fromEntries([...ORDERED, ...CROSS_TYPE].map(([one, other]) => [`${name}(${one}, ${other}): bool`, call])),
  );
});

const membership = declare({
  '_==_(A, A): bool': (a: Value, b: Value) => equal(a, b),
  '_!=_(A, A): bool': (a: Value, b: Value) => !equal(a, b),
  '@in(A, list(A)): bool': (element: Value, list: ListValue) => {
    for (const other of list) {
      if (equal(element, other)) {
        return true;
      }
    }
    return false;
  },
  '@in(A, map(A, B)): bool': (key: Value, map: MapValue) => map.get(key) !== undefined,
});

/** The operators that evaluate all their operands. `&&`, `||` and `?:` are in evaluate/call.ts. */
export const operators: readonly Overload[] = [...numbers, ...concatenationAndTime, ...comparisons, ...membership];
