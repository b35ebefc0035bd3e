// A fast path for creates: writes a new object's fieldsV1 as JSON text in one pass, without building the set.

import { jsonEqual, ownValue } from '@wherry/formats';
import { noneSkipped } from './compare.ts';
import type { EncodedElement } from './element-cache.ts';
import { sortedItems } from './list-items.ts';
import { compareText, fieldElement } from './path-element.ts';
import {
  any,
  fieldsIn,
  type ListShape,
  mapKeyElements,
  type SetShape,
  type Shape,
  type StructShape,
  withNulls,
} from './shape.ts';
import { type Fields, hasNoFields, isEmptyList, isFields } from './values.ts';

const SELF_TEXT = '".":{}';

/**
 * The fields that comparing `blank` with the object would find as added; `{}` if none.
 * @param blank the fields that every object of the kind has
 */
export function newObjectFields(
  shape: StructShape,
  blank: Fields,
  object: Fields,
  skipped: ReadonlySet<string>,
): string {
  return `{${addedFields(shape, blank, object, skipped)}}`;
}

/** The fields of a struct that `blank` already has, without the struct itself. */
function addedFields(shape: StructShape, blank: Fields, value: Fields, skipped: ReadonlySet<string>): string {
  let text = '';
  for (const { name, encoded, shape: inner, untracked } of fieldsIn(shape, value)) {
    const fieldValue = value[name];
    if (fieldValue === undefined || untracked || skipped.has(name)) {
      continue;
    }
    const before = ownValue(blank, name);
    let part: string;
    if (before === undefined) {
      part = withChildren(encoded, subtree(inner, fieldValue));
    } else {
      const children = addedTo(inner, before, fieldValue);
      if (children === undefined) {
        continue;
      }
      part = withChildren(encoded, children);
    }
    text = text === '' ? part : `${text},${part}`;
  }
  return text;
}

/** The children of a value that `blank` has; '' if the value itself changed, undefined if nothing did. */
function addedTo(shape: Shape, before: unknown, value: unknown): string | undefined {
  if (shape.kind === 'struct' && isFields(before) && isFields(value)) {
    return addedFields(shape, before, value, noneSkipped) || undefined;
  }
  if (shape.kind === 'map' && hasNoFields(before) && !hasNoFields(value)) {
    return entries(shape.values, value as Fields);
  }
  if ((shape.kind === 'list' || shape.kind === 'set') && isEmptyList(before) && !isEmptyList(value)) {
    return items(shape, value);
  }
  return jsonEqual(before, value) ? undefined : '';
}

function withChildren({ leafText, openText }: EncodedElement, children: string): string {
  return children === '' ? leafText : `${openText}${children}}`;
}

/** A value that `blank` lacks, with all its children; '' for a leaf. */
function subtree(shape: Shape, value: unknown): string {
  switch (shape.kind) {
    case 'struct':
      return subtreeOfStruct(shape, withNulls(shape, value));
    case 'map':
      return hasNoFields(value) ? '' : `${SELF_TEXT},${entries(shape.values, value as Fields)}`;
    case 'any':
      return hasNoFields(value) ? '' : `${SELF_TEXT},${entries(any, value as Fields)}`;
    case 'list':
    case 'set':
      return isEmptyList(value) ? '' : withSelf(items(shape, value));
    case 'scalar':
    case 'atomic':
    case 'array':
      return '';
  }
}

/** List items without their keys have no path element, so a non-empty list may have no children. */
function withSelf(children: string): string {
  return children === '' ? SELF_TEXT : `${SELF_TEXT},${children}`;
}

function subtreeOfStruct(shape: StructShape, value: unknown): string {
  if (!isFields(value) || hasNoFields(value)) {
    return '';
  }
  let text = SELF_TEXT;
  for (const { name, encoded, shape: inner, untracked } of fieldsIn(shape, value)) {
    const fieldValue = value[name];
    if (fieldValue !== undefined && !untracked) {
      text += `,${withChildren(encoded, subtree(inner, fieldValue))}`;
    }
  }
  return text;
}

function entries(values: Shape, value: Fields): string {
  const names = Object.keys(value);
  if (names.length > 1) {
    names.sort(compareText);
  }
  let text = '';
  for (const name of names) {
    const encoded = mapKeyElements.get([name], () => fieldElement(name));
    const part = withChildren(encoded, subtree(values, value[name]));
    text = text === '' ? part : `${text},${part}`;
  }
  return text;
}

function items(shape: ListShape | SetShape, value: unknown): string {
  let text = '';
  for (const { encoded, value: item, repeated } of sortedItems(shape, value as readonly unknown[])) {
    const part = withChildren(encoded, repeated ? '' : subtree(shape.items, item));
    text = text === '' ? part : `${text},${part}`;
  }
  return text;
}
