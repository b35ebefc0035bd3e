// Computes the field set of a value.
// Upstream: sigs.k8s.io/structured-merge-diff/typed/tofieldset.go.

import { type FieldSet, isEmpty, leaf, nodeOf, withSelf } from './field-set.ts';
import { itemsByElement } from './list-items.ts';
import { compareText, fieldElement, SELF } from './path-element.ts';
import {
  any,
  fieldsIn,
  type ListShape,
  type MapShape,
  type SetShape,
  type Shape,
  type StructShape,
  withNulls,
} from './shape.ts';
import { type Fields, hasNoFields, isEmptyList, isFields } from './values.ts';

/** The fields that an applied configuration specifies: its scalars, list items and map entries. */
export function fieldSetOf(shape: StructShape, value: unknown): FieldSet {
  return specified(shape, value) ?? leaf;
}

/** Undefined when the value specifies no fields. */
function specified(shape: Shape, value: unknown): FieldSet | undefined {
  switch (shape.kind) {
    case 'struct':
      return isFields(value) ? specifiedFields(shape, value) : undefined;
    case 'map':
      return isFields(value) ? specifiedEntries(shape.values, value) : undefined;
    case 'any':
      if (isFields(value)) {
        return specifiedEntries(any, value);
      }
      return leaf;
    case 'list':
    case 'set':
      return isEmptyList(value) ? undefined : specifiedItems(shape, value);
    case 'scalar':
    case 'atomic':
    case 'array':
      return leaf;
  }
}

function specifiedFields(shape: StructShape, value: Fields): FieldSet | undefined {
  const node: Record<string, FieldSet> = {};
  for (const { name, element, shape: inner, untracked } of fieldsIn(shape, value)) {
    const fieldValue = value[name];
    if (fieldValue === undefined || untracked) {
      continue;
    }
    const child =
      fieldValue === null || (isFields(fieldValue) && hasNoFields(fieldValue)) ? leaf : specified(inner, fieldValue);
    if (child === undefined) {
      continue;
    }
    // A preserved unknown field is owned like the entry of a map, so that it goes when it is no longer applied.
    node[element] = shape.isOpen && !shape.fields.has(name) ? withSelf(child) : child;
  }
  return isEmpty(node) ? undefined : node;
}

function specifiedEntries(values: Shape, value: Fields): FieldSet | undefined {
  const node: Record<string, FieldSet> = {};
  for (const name of Object.keys(value).sort(compareText)) {
    const child = specified(values, value[name]);
    node[fieldElement(name)] = child === undefined ? leaf : withSelf(child);
  }
  return isEmpty(node) ? undefined : node;
}

function specifiedItems(shape: ListShape | SetShape, value: unknown): FieldSet | undefined {
  const children: [string, FieldSet][] = [];
  for (const [element, items] of itemsByElement(shape, value)) {
    const child = items.length === 1 ? specified(shape.items, items[0]) : undefined;
    children.push([element, child === undefined ? leaf : withSelf(child)]);
  }
  return children.length === 0 ? undefined : nodeOf(children, false);
}

/** A value that was added or removed, with all its children. */
export function subtreeOf(shape: Shape, value: unknown): FieldSet {
  switch (shape.kind) {
    case 'struct':
      return subtreeOfStruct(shape, withNulls(shape, value));
    case 'map':
      return hasNoFields(value) ? leaf : subtreeOfMap(shape, value as Fields);
    case 'any':
      return hasNoFields(value) ? leaf : subtreeOfMap({ kind: 'map', values: any }, value as Fields);
    case 'list':
    case 'set':
      return isEmptyList(value) ? leaf : subtreeOfList(shape, value);
    case 'scalar':
    case 'atomic':
    case 'array':
      return leaf;
  }
}

function subtreeOfStruct(shape: StructShape, value: unknown): FieldSet {
  if (!isFields(value) || hasNoFields(value)) {
    return leaf;
  }
  const node: Record<string, FieldSet> = { [SELF]: leaf };
  for (const { name, element, shape: inner, untracked } of fieldsIn(shape, value)) {
    const fieldValue = value[name];
    if (fieldValue !== undefined && !untracked) {
      node[element] = subtreeOf(inner, fieldValue);
    }
  }
  return node;
}

function subtreeOfMap(shape: MapShape, value: Fields): FieldSet {
  const node: Record<string, FieldSet> = { [SELF]: leaf };
  const names = Object.keys(value);
  if (names.length > 1) {
    names.sort(compareText);
  }
  for (const name of names) {
    node[fieldElement(name)] = subtreeOf(shape.values, value[name]);
  }
  return node;
}

function subtreeOfList(shape: ListShape | SetShape, value: unknown): FieldSet {
  const children: [string, FieldSet][] = [];
  for (const [element, items] of itemsByElement(shape, value)) {
    children.push([element, items.length === 1 ? subtreeOf(shape.items, items[0]) : leaf]);
  }
  return nodeOf(children, true);
}
