// The fields that were added, modified and removed between two states of an object.
// Upstream: sigs.k8s.io/structured-merge-diff/typed/compare.go.
import { holdsOmittedQuantity, holdsSentEmpty, sentEmptyFields } from '@wherry/api';
import { jsonEqual, ownValue } from '@wherry/formats';
import { subtreeOf } from './extract.ts';
import { type FieldSet, isEmpty, leaf, nodeOf } from './field-set.ts';
import { itemsByElement, sameKeys } from './list-items.ts';
import { fieldElement } from './path-element.ts';
import { any, fieldOf, type ListShape, type SetShape, type Shape, type StructShape } from './shape.ts';
import { type Fields, hasNoFields, isEmptyList, isFields } from './values.ts';

export interface Comparison {
  readonly added: FieldSet;
  readonly modified: FieldSet;
  readonly removed: FieldSet;
}

/** The changes below one path element; undefined for none. */
interface Change {
  readonly added: FieldSet | undefined;
  readonly modified: FieldSet | undefined;
  readonly removed: FieldSet | undefined;
}

const modified: Change = { added: undefined, modified: leaf, removed: undefined };
const none: Comparison = { added: leaf, modified: leaf, removed: leaf };

/** @param skipped top-level fields that are not compared */
export function compareObjects(
  shape: StructShape,
  before: Fields,
  after: Fields,
  skipped: ReadonlySet<string> = noneSkipped,
): Comparison {
  const change = compareFields(shape, before, after, skipped);
  return change === undefined
    ? none
    : { added: change.added ?? leaf, modified: change.modified ?? leaf, removed: change.removed ?? leaf };
}

export const noneSkipped: ReadonlySet<string> = new Set();

export function isSame({ added, modified: changed, removed }: Comparison): boolean {
  return isEmpty(added) && isEmpty(changed) && isEmpty(removed);
}

/** Collects changes by path element. */
class Changes {
  #added: [string, FieldSet][] | undefined;
  #modified: [string, FieldSet][] | undefined;
  #removed: [string, FieldSet][] | undefined;

  added(element: string, node: FieldSet): void {
    this.#added ??= [];
    this.#added.push([element, node]);
  }

  removed(element: string, node: FieldSet): void {
    this.#removed ??= [];
    this.#removed.push([element, node]);
  }

  below(element: string, change: Change | undefined): void {
    if (change === undefined) {
      return;
    }
    if (change.added !== undefined) {
      this.added(element, change.added);
    }
    if (change.removed !== undefined) {
      this.removed(element, change.removed);
    }
    if (change.modified !== undefined) {
      this.#modified ??= [];
      this.#modified.push([element, change.modified]);
    }
  }

  get all(): Change {
    return { added: asNode(this.#added), modified: asNode(this.#modified), removed: asNode(this.#removed) };
  }
}

function asNode(children: readonly (readonly [string, FieldSet])[] | undefined): FieldSet | undefined {
  return children === undefined ? undefined : nodeOf(children, false);
}

/** Compares two values that are both present. */
function compareValues(shape: Shape, before: unknown, after: unknown): Change | undefined {
  if (before === after) {
    return undefined;
  }
  switch (shape.kind) {
    case 'struct':
      if (hasNoFields(before) && hasNoFields(after)) {
        return compareWhole(before, after);
      }
      return compareFields(shape, asFields(before), asFields(after), noneSkipped);
    case 'map':
      if (hasNoFields(before) && hasNoFields(after)) {
        return compareWhole(before, after);
      }
      return compareEntries(shape.values, asFields(before), asFields(after));
    case 'list':
    case 'set':
      if (isEmptyList(before) && isEmptyList(after)) {
        return compareWhole(before, after);
      }
      return compareItems(shape, before, after);
    case 'any':
      return compareSchemaless(before, after);
    case 'scalar':
      return compareWhole(before, after);
    case 'atomic':
    case 'array':
      return compareWhole(before, after) ?? (hasListWithSentEmpty(after) ? modified : undefined);
  }
}

/** Upstream compares the lists of an atomic value with `reflect.DeepEqual`, for which an empty field differs from none. */
function hasListWithSentEmpty(value: unknown): boolean {
  if (Array.isArray(value)) {
    return holdsSentEmpty(value) || holdsOmittedQuantity(value);
  }
  return isFields(value) && Object.values(value).some(hasListWithSentEmpty);
}

/** A null counts as an object without fields. Any other value in the place of an object is a modification too. */
function compareSchemaless(before: unknown, after: unknown): Change | undefined {
  if (hasNoFields(before) && hasNoFields(after)) {
    return compareWhole(before, after);
  }
  const change = compareEntries(any, asFields(before), asFields(after));
  const areObjects = [before, after].every((value) => value === null || isFields(value));
  return areObjects ? change : { added: change?.added, modified: leaf, removed: change?.removed };
}

function compareWhole(before: unknown, after: unknown): Change | undefined {
  return jsonEqual(before, after) ? undefined : modified;
}

const empty: Fields = {};

function asFields(value: unknown): Fields {
  return isFields(value) ? value : empty;
}

function compareFields(
  shape: StructShape,
  before: Fields,
  after: Fields,
  skipped: ReadonlySet<string>,
): Change | undefined {
  let changes: Changes | undefined;
  for (const name in after) {
    const old = ownValue(before, name);
    const next = after[name];
    if (old === next) {
      continue;
    }
    const field = fieldOf(shape, name);
    if (field === undefined || field.untracked || skipped.has(name)) {
      continue;
    }
    if (field.writesNull) {
      const change = compareNullable(field.shape, old, next, sentEmptyFields(after).includes(name));
      if (change === undefined) {
        continue;
      }
      changes ??= new Changes();
      changes.below(field.element, change);
    } else if (next === undefined) {
      changes ??= new Changes();
      changes.removed(field.element, subtreeOf(field.shape, old));
    } else if (old === undefined) {
      changes ??= new Changes();
      changes.added(field.element, subtreeOf(field.shape, next));
    } else {
      const change = compareValues(field.shape, old, next);
      if (change === undefined) {
        continue;
      }
      changes ??= new Changes();
      changes.below(field.element, change);
    }
  }
  for (const name in before) {
    if (before[name] === undefined || Object.hasOwn(after, name)) {
      continue;
    }
    const field = fieldOf(shape, name);
    if (field === undefined || field.untracked || skipped.has(name)) {
      continue;
    }
    changes ??= new Changes();
    if (field.writesNull) {
      changes.below(field.element, compareNullable(field.shape, before[name], null, false));
    } else {
      changes.removed(field.element, subtreeOf(field.shape, before[name]));
    }
  }
  return changes?.all;
}

/** A nullable field is never added or removed. What is absent or `[]` in a stored object is null upstream. */
function compareNullable(shape: Shape, before: unknown, after: unknown, isSentEmpty: boolean): Change | undefined {
  const wasEmpty = Array.isArray(before) && before.length === 0;
  if (wasEmpty && isSentEmpty) {
    return modified;
  }
  if (wasEmpty && (after ?? null) === null) {
    return undefined;
  }
  return compareValues(shape, before ?? null, after ?? null);
}

function compareEntries(values: Shape, before: Fields, after: Fields): Change | undefined {
  let changes: Changes | undefined;
  for (const name in after) {
    // Map keys come from clients and may be names such as `constructor`.
    const old = ownValue(before, name);
    const next = after[name];
    if (old === next) {
      continue;
    }
    changes ??= new Changes();
    if (old === undefined) {
      changes.added(fieldElement(name), subtreeOf(values, next));
    } else {
      changes.below(fieldElement(name), compareValues(values, old, next));
    }
  }
  // Null bytes are stored as empty ones, but differ from them until then.
  for (const name of sentEmptyFields(after)) {
    if (ownValue(before, name) !== '' || after[name] !== '') {
      continue;
    }
    changes ??= new Changes();
    changes.below(fieldElement(name), modified);
  }
  for (const name in before) {
    if (Object.hasOwn(after, name)) {
      continue;
    }
    changes ??= new Changes();
    changes.removed(fieldElement(name), subtreeOf(values, before[name]));
  }
  const all = changes?.all;
  return all?.added === undefined && all?.modified === undefined && all?.removed === undefined ? undefined : all;
}

function compareItems(shape: ListShape | SetShape, before: unknown, after: unknown): Change | undefined {
  const old = Array.isArray(before) ? before : [];
  const next = Array.isArray(after) ? after : [];
  if (shape.kind === 'set' ? jsonEqual(old, next) : sameOrder(shape, old, next) && allSame(shape, old, next)) {
    return undefined;
  }
  return compareIndexed(shape, itemsByElement(shape, old), itemsByElement(shape, next));
}

function sameOrder(shape: ListShape, old: readonly unknown[], next: readonly unknown[]): boolean {
  return old.length === next.length && old.every((item, at) => sameKeys(shape, item, next[at]));
}

function allSame(shape: ListShape, old: readonly unknown[], next: readonly unknown[]): boolean {
  return old.every((item, at) => compareValues(shape.items, item, next[at]) === undefined);
}

/** List items with a duplicate key are owned together, as one atomic value. */
function compareIndexed(
  shape: ListShape | SetShape,
  old: ReadonlyMap<string, readonly unknown[]>,
  next: ReadonlyMap<string, readonly unknown[]>,
): Change | undefined {
  const changes = new Changes();
  for (const [element, newItems] of next) {
    const oldItems = old.get(element) ?? [];
    if (newItems.length === 1 && oldItems.length === 1) {
      changes.below(element, compareValues(shape.items, oldItems[0], newItems[0]));
    } else if (newItems.length > 1 && oldItems.length > 1) {
      changes.below(element, compareWhole(oldItems, newItems));
    } else if (newItems.length > 1) {
      if (oldItems.length === 1) {
        changes.removed(element, subtreeOf(shape.items, oldItems[0]));
      }
      changes.added(element, leaf);
    } else {
      changes.added(element, subtreeOf(shape.items, newItems[0]));
      if (oldItems.length > 1) {
        changes.removed(element, leaf);
      }
    }
  }
  for (const [element, oldItems] of old) {
    if (next.has(element)) {
      continue;
    }
    changes.removed(element, oldItems.length === 1 ? subtreeOf(shape.items, oldItems[0]) : leaf);
  }
  const { added, modified: changed, removed } = changes.all;
  return added === undefined && changed === undefined && removed === undefined
    ? undefined
    : { added, modified: changed, removed };
}
