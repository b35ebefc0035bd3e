// Upstream: cel-go, checker/types.go, isAssignable.
import { DYN, formatType, isDynamic, parametersOf, sameType, type Type, withParameters } from './type.ts';

/** The substitutions found so far for the type parameters of one expression. */
export interface Bindings {
  get(name: string): Type | undefined;
}

/** Whether the types `from` are assignable to `to`. If so, adds the substitutions that this needs to `bindings`. */
export function assign(bindings: Map<string, Type>, to: readonly Type[], from: readonly Type[]): boolean {
  if (to.length !== from.length) {
    return false;
  }
  const added = new Map<string, Type>();
  const attempt: Attempt = {
    get: (name) => added.get(name) ?? bindings.get(name),
    set: (name, type) => {
      added.set(name, type);
    },
  };
  if (!to.every((type, at) => isAssignable(attempt, type, from[at] as Type))) {
    return false;
  }
  for (const [name, type] of added) {
    bindings.set(name, type);
  }
  return true;
}

/** Bindings plus the tentative ones of one assignment, which are discarded if it fails. */
interface Attempt extends Bindings {
  set(name: string, type: Type): void;
}

/** Whether a type has more than `countMax` nodes. Types can grow exponentially: `{x: x}` doubles that of `x`. */
export function hasMoreParts(bindings: Bindings, type: Type, countMax: number): boolean {
  const pending = [type];
  for (let count = 0; count < countMax; count += 1) {
    const part = pending.pop();
    if (part === undefined) {
      return false;
    }
    const bound = part.kind === 'parameter' ? bindings.get(part.name) : undefined;
    pending.push(...(bound === undefined ? parametersOf(part) : [bound]));
  }
  return pending.length > 0;
}

/** Substitutes the bound type parameters. Unbound ones become dyn if `unboundIsDyn`. */
export function substitute(bindings: Bindings, type: Type, unboundIsDyn: boolean): Type {
  if (type.kind === 'parameter') {
    const bound = bindings.get(type.name);
    if (bound !== undefined) {
      return substitute(bindings, bound, unboundIsDyn);
    }
    return unboundIsDyn ? DYN : type;
  }
  const inner = parametersOf(type);
  return inner.length === 0
    ? type
    : withParameters(
        type,
        inner.map((one) => substitute(bindings, one, unboundIsDyn)),
      );
}

/** The more general of two mutually assignable types. */
export const mostGeneral = (one: Type, other: Type): Type => (isAtMostAsSpecific(one, other) ? one : other);

function isAssignable(bindings: Attempt, to: Type, from: Type): boolean {
  if (from.kind === 'parameter') {
    const outcome = bindParameter(bindings, from, to);
    if (outcome !== 'recursive') {
      return outcome === 'assignable';
    }
  }
  if (to.kind === 'parameter') {
    return bindParameter(bindings, to, from) === 'assignable';
  }
  if (isDynamic(to) || isDynamic(from)) {
    return true;
  }
  if (to.kind === 'null' || from.kind === 'null') {
    return isNullable(to) && isNullable(from);
  }
  if (to.kind !== from.kind) {
    return false;
  }
  if (to.kind === 'type') {
    return true;
  }
  if ('name' in to && to.name !== (from as { readonly name: string }).name) {
    return false;
  }
  const inner = parametersOf(to);
  const fromInner = parametersOf(from);
  return (
    inner.length === fromInner.length && inner.every((type, at) => isAssignable(bindings, type, fromInner[at] as Type))
  );
}

function bindParameter(
  bindings: Attempt,
  parameter: Type & { kind: 'parameter' },
  type: Type,
): 'assignable' | 'unassignable' | 'recursive' {
  if (sameType(parameter, type)) {
    return 'assignable';
  }
  const bound = bindings.get(parameter.name);
  if (bound !== undefined) {
    if (sameType(bound, type)) {
      return 'assignable';
    }
    if (!isAssignable(bindings, type, bound)) {
      return 'unassignable';
    }
    const general = mostGeneral(type, bound);
    if (!occursIn(bindings, parameter, general)) {
      bindings.set(parameter.name, general);
    }
    return 'assignable';
  }
  if (occursIn(bindings, parameter, type)) {
    return 'recursive';
  }
  bindings.set(parameter.name, type);
  return 'assignable';
}

function occursIn(bindings: Bindings, parameter: Type & { kind: 'parameter' }, type: Type): boolean {
  if (type.kind === 'parameter') {
    if (type.name === parameter.name) {
      return true;
    }
    const bound = bindings.get(type.name);
    return bound !== undefined && occursIn(bindings, parameter, bound);
  }
  return parametersOf(type).some((inner) => occursIn(bindings, parameter, inner));
}

const isNullable = (type: Type): boolean => ['null', 'object', 'opaque', 'timestamp', 'duration'].includes(type.kind);

function isAtMostAsSpecific(one: Type, other: Type): boolean {
  if (isDynamic(one) || one.kind === 'parameter') {
    return true;
  }
  if (isDynamic(other) || other.kind === 'parameter') {
    return false;
  }
  if (one.kind !== other.kind) {
    return false;
  }
  if (one.kind === 'object' || one.kind === 'opaque') {
    if (formatType(one).split('(')[0] !== formatType(other).split('(')[0]) {
      return false;
    }
  }
  const inner = parametersOf(other);
  return parametersOf(one).every((type, at) => isAtMostAsSpecific(type, inner[at] as Type));
}
