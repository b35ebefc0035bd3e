import { ownValue } from '@wherry/formats';
import type { EncodedElement } from './element-cache.ts';
import { compareElements, keyElement, valueElement } from './path-element.ts';
import type { ListKey, ListShape, SetShape, StructShape } from './shape.ts';
import { type Fields, isFields } from './values.ts';

/** The path element of a list item, or upstream's message if it has none. */
export type ItemElement = EncodedElement | { readonly problem: string };

export function itemElement(shape: ListShape | SetShape, item: unknown): ItemElement {
  return shape.kind === 'list' ? keyedElement(shape, item) : memberElement(shape, item);
}

function keyedElement({ keys, elements }: ListShape, item: unknown): ItemElement {
  if (item === null) {
    return { problem: 'associative list with keys may not have a null element' };
  }
  if (!isFields(item)) {
    return { problem: 'associative list with keys may not have non-map elements' };
  }
  const values: unknown[] = [];
  let hasKey = false;
  for (const key of keys) {
    const value = keyValue(item, key);
    hasKey ||= value !== undefined;
    values.push(value);
  }
  if (hasKey) {
    return elements.get(values, () => keyElement(pairsOf(keys, values)));
  }
  const names = keys.map(({ name }) => JSON.stringify(name)).join(' ');
  return {
    problem: `associative list with keys has an element that omits all key fields [${names}] (and doesn't have default values for any key fields)`,
  };
}

/** A null is a key of its own, so a port with `protocol: null` is not the stored one with TCP. */
function keyValue(item: Fields, { name, defaultValue }: ListKey): unknown {
  const value = ownValue(item, name);
  return value === undefined ? defaultValue : value;
}

function pairsOf(keys: readonly ListKey[], values: readonly unknown[]): (readonly [string, unknown])[] {
  return keys.map(({ name }, at) => [name, values[at]] as const).filter(([, value]) => value !== undefined);
}

function memberElement({ elements }: SetShape, item: unknown): ItemElement {
  if (item === null) {
    return { problem: "associative list without keys has an element that's an explicit null" };
  }
  if (Array.isArray(item)) {
    return { problem: 'not supported: associative list with lists as elements' };
  }
  if (isFields(item)) {
    return { problem: "associative list without keys has an element that's a map type" };
  }
  return elements.get([item], () => valueElement(item));
}

/**
 * Whether an item of a top-level list lacks its key, as validation allows in a ServiceAccount's `secrets`. Upstream
 * cannot track such an object: it forgets all managers, and refuses to apply to it.
 */
export function hasItemWithoutKey({ fields }: StructShape, object: Fields): boolean {
  return Object.entries(object).some(([name, value]) => {
    const shape = fields.get(name)?.shape;
    return (
      shape?.kind === 'list' && Array.isArray(value) && value.some((item) => 'problem' in itemElement(shape, item))
    );
  });
}

/** Whether two items have the same keys. This is the common check, and it avoids building their path elements. */
export function sameKeys(shape: ListShape | SetShape, left: unknown, right: unknown): boolean {
  if (shape.kind === 'set') {
    return left === right;
  }
  if (!isFields(left) || !isFields(right)) {
    return false;
  }
  for (const key of shape.keys) {
    if (keyValue(left, key) !== keyValue(right, key)) {
      return false;
    }
  }
  return true;
}

/** Groups items by path element, in list order. Items without one are skipped. */
export function itemsByElement(shape: ListShape | SetShape, list: unknown): Map<string, unknown[]> {
  const found = new Map<string, unknown[]>();
  for (const item of Array.isArray(list) ? list : []) {
    const encoded = itemElement(shape, item);
    if ('problem' in encoded) {
      continue;
    }
    const group = found.get(encoded.element);
    if (group === undefined) {
      found.set(encoded.element, [item]);
    } else {
      group.push(item);
    }
  }
  return found;
}

export interface Item {
  readonly encoded: EncodedElement;
  readonly value: unknown;
  /** Other items have the same path element; `value` is the first of them. */
  repeated: boolean;
}

/** The items, sorted by path element. */
export function sortedItems(shape: ListShape | SetShape, list: readonly unknown[]): readonly Item[] {
  const items: Item[] = [];
  for (const value of list) {
    const encoded = itemElement(shape, value);
    if (!('problem' in encoded)) {
      items.push({ encoded, value, repeated: false });
    }
  }
  if (items.length < 2) {
    return items;
  }
  items.sort((left, right) => compareElements(left.encoded.element, right.encoded.element));
  return items.filter((item, at) => {
    const before = items[at - 1];
    if (before === undefined || before.encoded.element !== item.encoded.element) {
      return true;
    }
    before.repeated = true;
    return false;
  });
}
