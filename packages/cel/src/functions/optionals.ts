// Upstream: cel-go, cel/library.go.
import { ArrayList, Failure, ListValue, MapValue, Optional, sizeOf, Uint, type Value } from '../values/value.ts';
import { declare, type Overload } from './declaration.ts';

const isZero = (value: Value): boolean => {
  if (value === null || value === false || value === '' || value === 0 || value === 0n) {
    return true;
  }
  if (value instanceof Uint) {
    return value.value === 0n;
  }
  return (
    (value instanceof ListValue || value instanceof MapValue || value instanceof Uint8Array) && sizeOf(value) === 0
  );
};

const wrap = (value: Value | undefined): Optional => (value === undefined ? Optional.none : new Optional(value));

const unwrap = (list: ListValue): Value =>
  new ArrayList(
    [...list].flatMap((value) => (value instanceof Optional && value.value !== undefined ? [value.value] : [])),
  );

export const optionalFunctions: readonly Overload[] = declare({
  'optional.of(A): optional(A)': (value: Value) => new Optional(value),
  'optional.ofNonZeroValue(A): optional(A)': (value: Value) => (isZero(value) ? Optional.none : new Optional(value)),
  'optional.none(): optional(A)': () => Optional.none,
  '(optional(A)).hasValue(): bool': ({ value }: Optional) => value !== undefined,
  '(optional(A)).value(): A': ({ value }: Optional) =>
    value === undefined ? new Failure('optional.none() dereference') : value,
  'optional.unwrap(list(optional(A))): list(A)': unwrap,
  '(list(optional(A))).unwrapOpt(): list(A)': unwrap,
  '(list(A)).first(): optional(A)': (list: ListValue) => wrap(list.size === 0 ? undefined : list.at(0)),
  '(list(A)).last(): optional(A)': (list: ListValue) => wrap(list.size === 0 ? undefined : list.at(list.size - 1)),
});

/** Signatures for the type checker only. The evaluator implements these operators itself. */
export const checkerOnlyOverloads: readonly Overload[] = declare({
  '_[_](list(A), int): A': () => null,
  '_[_](map(A, B), A): B': () => null,
  '_[_](optional(list(V)), int): optional(V)': () => null,
  '_[_](optional(map(K, V)), K): optional(V)': () => null,
  '_[?_](list(V), int): optional(V)': () => null,
  '_[?_](optional(list(V)), int): optional(V)': () => null,
  '_[?_](map(K, V), K): optional(V)': () => null,
  '_[?_](optional(map(K, V)), K): optional(V)': () => null,
  '(optional(A)).or(optional(A)): optional(A)': () => null,
  '(optional(A)).orValue(A): A': () => null,
  '_&&_(bool, bool): bool': () => null,
  '_||_(bool, bool): bool': () => null,
  '_?_:_(bool, A, A): A': () => null,
  'cel.@mapInsert(map(K, V), map(K, V)): map(K, V)': () => null,
  'cel.@mapInsert(map(K, V), K, V): map(K, V)': () => null,
});
