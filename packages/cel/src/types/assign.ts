import { DYN, formatType, isDynamic, parametersOf, sameType, type Type, withParameters } from './type.ts';

/** What is known so far of the type parameters of one expression. */
export interface Bindings {
  get(name: string): Type | undefined;
}

/** Whether values of `from` fit where `to` is expected; if so, `bindings` gets what that takes. */
export function assign(bindings: Map<string, Type>, to: readonly Type[], from: readonly Type[]): boolean {
  if (to.length !== from.length) return false;
  const added = new Map<string, Type>();
  const attempt: Attempt = {
    get: (name) => added.get(name) ?? bindings.get(name),
    set: (name, type) => void added.set(name, type),
  };
  if (!to.every((type, at) => fits(attempt, type, from[at] as Type))) return false;
  for (const [name, type] of added) bindings.set(name, type);
  return true;
}

/** Bindings with those of one assignment on top, which are dropped if it fails. */
interface Attempt extends Bindings {
  set(name: string, type: Type): void;
}

/** Whether a type has more parts than `countMax`: `{x: x}` doubles the type of `x`. */
export function hasMoreParts(bindings: Bindings, type: Type, countMax: number): boolean {
  const pending = [type];
  for (let count = 0; count < countMax; count += 1) {
    const part = pending.pop();
    if (part === undefined) return false;
    const bound = part.kind === 'parameter' ? bindings.get(part.name) : undefined;
    pending.push(...(bound === undefined ? parametersOf(part) : [bound]));
  }
  return pending.length > 0;
}

/** A type with its bound parameters put in; unbound ones become dyn on request. */
export function substitute(bindings: Bindings, type: Type, unboundIsDyn: boolean): Type {
  if (type.kind === 'parameter') {
    const bound = bindings.get(type.name);
    if (bound !== undefined) return substitute(bindings, bound, unboundIsDyn);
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

/** The more general of two types that fit each other. */
export const mostGeneral = (one: Type, other: Type): Type => (isAtMostAsSpecific(one, other) ? one : other);

function fits(bindings: Attempt, to: Type, from: Type): boolean {
  if (from.kind === 'parameter') {
    const known = bindParameter(bindings, from, to);
    if (known !== 'other') return known === 'fits';
  }
  if (to.kind === 'parameter') return bindParameter(bindings, to, from) === 'fits';
  if (isDynamic(to) || isDynamic(from)) return true;
  if (to.kind === 'null' || from.kind === 'null') return isNullable(to) && isNullable(from);
  if (to.kind !== from.kind) return false;
  if (to.kind === 'type') return true;
  if ('name' in to && to.name !== (from as { readonly name: string }).name) return false;
  const inner = parametersOf(to);
  const fromInner = parametersOf(from);
  return inner.length === fromInner.length && inner.every((type, at) => fits(bindings, type, fromInner[at] as Type));
}

function bindParameter(
  bindings: Attempt,
  parameter: Type & { kind: 'parameter' },
  type: Type,
): 'fits' | 'refused' | 'other' {
  if (sameType(parameter, type)) return 'fits';
  const bound = bindings.get(parameter.name);
  if (bound !== undefined) {
    if (sameType(bound, type)) return 'fits';
    if (!fits(bindings, type, bound)) return 'refused';
    const general = mostGeneral(type, bound);
    if (!mentions(bindings, parameter, general)) bindings.set(parameter.name, general);
    return 'fits';
  }
  if (mentions(bindings, parameter, type)) return 'other';
  bindings.set(parameter.name, type);
  return 'fits';
}

function mentions(bindings: Bindings, parameter: Type & { kind: 'parameter' }, type: Type): boolean {
  if (type.kind === 'parameter') {
    if (type.name === parameter.name) return true;
    const bound = bindings.get(type.name);
    return bound !== undefined && mentions(bindings, parameter, bound);
  }
  return parametersOf(type).some((inner) => mentions(bindings, parameter, inner));
}

const isNullable = (type: Type): boolean => ['null', 'object', 'opaque', 'timestamp', 'duration'].includes(type.kind);

function isAtMostAsSpecific(one: Type, other: Type): boolean {
  if (isDynamic(one) || one.kind === 'parameter') return true;
  if (isDynamic(other) || other.kind === 'parameter') return false;
  if (one.kind !== other.kind) return false;
  if (one.kind === 'object' || one.kind === 'opaque') {
    if (formatType(one).split('(')[0] !== formatType(other).split('(')[0]) return false;
  }
  const inner = parametersOf(other);
  return parametersOf(one).every((type, at) => isAtMostAsSpecific(type, inner[at] as Type));
}
