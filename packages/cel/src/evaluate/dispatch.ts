// Upstream: cel-go, common/decls/decls.go and interpreter/interpretable.go.
import type { Overload } from '../functions/declaration.ts';
import { Failure, isOfType, NO_OVERLOAD, typeNameOf, type Value } from '../values/value.ts';

const NUMBERS = ['int', 'uint', 'double'];
const ORDERED = [...NUMBERS, 'bool', 'bytes'];
/** Upstream hands these calls to a first argument of these types. For another type its error names only the function. */
const FIRST_ARGUMENTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['_+_', [...NUMBERS, 'bytes', 'list']],
  ['_-_', NUMBERS],
  ['_*_', NUMBERS],
  ['_/_', NUMBERS],
  ['_%_', ['int', 'uint']],
  ['-_', ['int', 'double', 'bool']],
  ['_<_', ORDERED],
  ['_<=_', ORDERED],
  ['_>_', ORDERED],
  ['_>=_', ORDERED],
  ['size', ['bytes', 'list', 'map']],
  ['sort', ['list']],
  ['matches', []],
]);
/** These types are handed any of those calls. */
const RECEIVERS = ['string', 'google.protobuf.Duration', 'google.protobuf.Timestamp'];
/** These check their arguments themselves, and name nothing. */
const UNGUARDED = new Set(['!_', '@in', 'contains', 'startsWith', 'endsWith']);
/** So do these, if their pattern is a literal. */
const WITH_PATTERN = new Set(['matches', 'find', 'findAll']);

/**
 * Selects the overload at runtime, even if the checker found only one. An argument can have another type than the checker
 * gave it, such as a null in a list whose items are `nullable`.
 */
export function dispatch(overloads: readonly Overload[], isLiteral: readonly boolean[]): Overload['call'] {
  const [first] = overloads;
  if (first === undefined) {
    return () => NO_OVERLOAD;
  }
  const isUnguarded = UNGUARDED.has(first.name) || (WITH_PATTERN.has(first.name) && isLiteral[1] === true);
  return (...args) => {
    for (const overload of overloads) {
      if (overload.parameters.every((type, position) => isOfType(args[position] as Value, type))) {
        return overload.call(...args);
      }
    }
    return isUnguarded ? NO_OVERLOAD : noOverload(first.name, args);
  };
}

function noOverload(name: string, args: readonly Value[]): Failure {
  const types = args.map(typeNameOf);
  const capable = FIRST_ARGUMENTS.get(name);
  if (capable === undefined) {
    return new Failure(`no such overload: ${name}(${types.join(', ')})`);
  }
  const isHandedOver = [...capable, ...RECEIVERS].includes(types[0] ?? '');
  return isHandedOver ? NO_OVERLOAD : new Failure(`no such overload: ${name}`);
}
