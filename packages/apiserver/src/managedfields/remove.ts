// Removes the members of a field set from a value.
// Upstream: sigs.k8s.io/structured-merge-diff/typed/remove.go.

import { setOwn } from '@wherry/formats';
import { below, type FieldSet, has, hasChildren, isEmpty, leaf, union, withSelf } from './field-set.ts';
import { itemElement } from './list-items.ts';
import { fieldElement, SELF } from './path-element.ts';
import { any, type ListShape, type SetShape, type Shape, type StructShape } from './shape.ts';
import { type Fields, isFields } from './values.ts';

/** The object without the members of the set. A container that becomes empty becomes null. */
export function removeFields(shape: StructShape, object: Fields, set: FieldSet): Fields {
  return isEmpty(set) ? object : ((removeFrom(shape, object, set) as Fields | null) ?? {});
}

function removeFrom(shape: Shape, value: unknown, set: FieldSet): unknown {
  switch (shape.kind) {
    case 'struct':
      return removeFromObject((name) => shape.fields.get(name)?.shape ?? any, value, set);
    case 'map':
      return removeFromObject(() => shape.values, value, set);
    case 'any':
      return isFields(value) ? removeFromObject(() => any, value, set) : Array.isArray(value) ? null : value;
    case 'list':
    case 'set':
      return removeFromList(shape, value, set);
    case 'scalar':
      return value;
    case 'atomic':
    case 'array':
      // An atomic value can only be removed as a whole.
      return null;
  }
}

function removeFromObject(shapeOf: (name: string) => Shape, value: unknown, set: FieldSet): Fields | null {
  if (!isFields(value)) {
    return null;
  }
  const kept: Record<string, unknown> = {};
  let hasFields = false;
  for (const name of Object.keys(value)) {
    const element = fieldElement(name);
    if (has(set, [element])) {
      continue;
    }
    const part = below(set, element);
    setOwn(kept, name, hasChildren(part) ? removeFrom(shapeOf(name), value[name], part) : value[name]);
    hasFields = true;
  }
  return hasFields ? kept : null;
}

function removeFromList(shape: ListShape | SetShape, value: unknown, set: FieldSet): unknown[] | null {
  const kept: unknown[] = [];
  for (const item of Array.isArray(value) ? value : []) {
    const encoded = itemElement(shape, item);
    const element = 'element' in encoded ? encoded.element : '';
    if (has(set, [element])) {
      continue;
    }
    const part = below(set, element);
    kept.push(hasChildren(part) ? removeFrom(shape.items, item, part) : item);
  }
  return kept.length === 0 ? null : kept;
}

/** Adds the struct fields on the way to each member as members (upstream's EnsureNamedFieldsAreMembers). */
export function withNamedFields(shape: Shape, set: FieldSet): FieldSet {
  const node: Record<string, FieldSet> = {};
  for (const element in set) {
    const child = set[element] as FieldSet;
    if (element === SELF || !hasChildren(child)) {
      node[element] = child;
      continue;
    }
    const named = shape.kind === 'struct' && element.startsWith('f:') ? shape.fields.get(element.slice(2)) : undefined;
    const inner = withNamedFields(named?.shape ?? innerShape(shape, element), child);
    node[element] = named === undefined ? inner : withSelf(inner);
  }
  return node;
}

function innerShape(shape: Shape, element: string): Shape {
  if (shape.kind === 'map' && element.startsWith('f:')) {
    return shape.values;
  }
  return shape.kind === 'list' && element.startsWith('k:') ? shape.items : any;
}

export function unionOf(sets: readonly FieldSet[]): FieldSet {
  return sets.reduce(union, leaf);
}
