// Upstream: k8s.io/apiserver/pkg/cel/library/lists.go; cel-go, ext/lists.go, ext/sets.go.

import { compare, equal } from '../values/equality.ts';
import { ArrayList, Duration, Failure, ListValue, NO_OVERLOAD, typeNameOf, Uint, type Value } from '../values/value.ts';
import { ValueSet } from '../values/value-set.ts';
import { operators } from './arithmetic.ts';
import { declare, type Overload } from './declaration.ts';

function isSorted(list: ListValue): Value {
  for (let index = 1; index < list.size; index += 1) {
    const order = compare(list.at(index - 1), list.at(index));
    if (order === undefined) {
      return NO_OVERLOAD;
    }
    if (order > 0) {
      return false;
    }
  }
  return true;
}

function extreme(name: 'min' | 'max'): (list: ListValue) => Value {
  const sign = name === 'max' ? 1 : -1;
  return (list) => {
    let best: Value | undefined;
    for (const value of list) {
      if (best !== undefined && compare(value, best) === undefined) {
        return NO_OVERLOAD;
      }
      if (best === undefined || (compare(value, best) as number) * sign > 0) {
        best = value;
      }
    }
    return best ?? new Failure(`${name} called on empty list`);
  };
}

const add = (type: string): Overload['call'] =>
  (operators.find(({ name, result }) => name === '_+_' && result.kind === type) as Overload).call;

function sum(type: string, zero: Value): (list: ListValue) => Value {
  const plus = add(type);
  return (list) => {
    let total = zero;
    for (const value of list) {
      if (typeNameOf(value) !== typeNameOf(zero)) {
        return NO_OVERLOAD;
      }
      total = plus(total, value);
      if (total instanceof Failure) {
        return total;
      }
    }
    return total;
  };
}

const SUM_ZEROS: Readonly<Record<string, Value>> = {
  int: 0n,
  uint: new Uint(0n),
  double: 0,
  duration: new Duration(0n),
};
const ORDERED = ['int', 'uint', 'double', 'bool', 'duration', 'timestamp', 'string', 'bytes'];

const indexOf = (list: ListValue, element: Value): Value =>
  BigInt([...list].findIndex((value) => equal(value, element)));
const lastIndexOf = (list: ListValue, element: Value): Value =>
  BigInt([...list].findLastIndex((value) => equal(value, element)));

const kubernetesLists = [
  ...ORDERED.flatMap((type) =>
    declare({
      [`(list(${type})).isSorted(): bool`]: isSorted,
      [`(list(${type})).min(): ${type}`]: extreme('min'),
      [`(list(${type})).max(): ${type}`]: extreme('max'),
    }),
  ),
  ...Object.entries(SUM_ZEROS).flatMap(([type, zero]) =>
    declare({ [`(list(${type})).sum(): ${type}`]: sum(type, zero) }),
  ),
  ...declare({
    '(list(A)).indexOf(A): int': indexOf,
    '(list(A)).lastIndexOf(A): int': lastIndexOf,
  }),
];

function slice(list: ListValue, start: bigint, end: bigint): Value {
  const call = `cannot slice(${start}, ${end})`;
  if (start < 0n || end < 0n) {
    return new Failure(`${call}, negative indexes not supported`);
  }
  if (start > end) {
    return new Failure(`${call}, start index must be less than or equal to end index`);
  }
  if (end > BigInt(list.size)) {
    return new Failure(`${call}, list is length ${list.size}`);
  }
  return new ArrayList([...list].slice(Number(start), Number(end)));
}

function flatten(list: ListValue, depth: bigint): Value {
  if (depth < 0n) {
    return new Failure('level must be non-negative');
  }
  const flat = (nested: ListValue, levels: bigint): Value[] =>
    [...nested].flatMap((value) => (value instanceof ListValue && levels > 0n ? flat(value, levels - 1n) : [value]));
  return new ArrayList(flat(list, depth));
}

function sortBy(list: ListValue, keys: ListValue): Value {
  const pairs = [...list].map((value, index) => ({ value, key: keys.at(index) }));
  if (pairs.some(({ key }) => compare(key, keys.at(0)) === undefined)) {
    return new Failure('list elements must have the same type');
  }
  return new ArrayList(pairs.sort((one, other) => compare(one.key, other.key) ?? 0).map(({ value }) => value));
}

function distinct(list: ListValue): Value {
  const seen = new ValueSet();
  return new ArrayList([...list].filter((value) => seen.add(value)));
}

/** A longer list would exceed the cost limit, so it is not built. */
const RANGE_MAX = 1_000_000n;

const listExtensions = [
  ...declare({
    '(list(A)).slice(int, int): list(A)': slice,
    '(list(dyn)).flatten(): list(dyn)': (list: ListValue) => flatten(list, 1n),
    '(list(dyn)).flatten(int): list(dyn)': flatten,
    '(list(A)).distinct(): list(A)': distinct,
    '(list(A)).reverse(): list(A)': (list: ListValue) => new ArrayList([...list].reverse()),
    'lists.range(int): list(int)': (length: bigint) =>
      length > RANGE_MAX
        ? new Failure(`lists.range size exceeds limit: ${RANGE_MAX}`)
        : new ArrayList(Array.from({ length: Math.max(0, Number(length)) }, (_, index) => BigInt(index))),
  }),
  ...ORDERED.flatMap((type) =>
    declare({
      [`(list(${type})).sort(): list(${type})`]: (list: ListValue) => sortBy(list, list),
      [`(list(A)).@sortByAssociatedKeys(list(${type})): list(A)`]: sortBy,
    }),
  ),
];

function contains(list: ListValue, other: ListValue): boolean {
  const values = new ValueSet(list);
  return [...other].every((value) => values.has(value));
}

function intersects(list: ListValue, other: ListValue): boolean {
  const values = new ValueSet(list);
  return [...other].some((value) => values.has(value));
}

const sets = declare({
  'sets.contains(list(A), list(A)): bool': contains,
  'sets.equivalent(list(A), list(A)): bool': (one: ListValue, other: ListValue) =>
    contains(one, other) && contains(other, one),
  'sets.intersects(list(A), list(A)): bool': intersects,
});

export const listFunctions: readonly Overload[] = [...kubernetesLists, ...listExtensions, ...sets];
