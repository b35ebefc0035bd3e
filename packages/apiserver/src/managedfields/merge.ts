// Merges an applied configuration into the live object.
// Upstream: sigs.k8s.io/structured-merge-diff/typed/merge.go.

import { noteSentEmpty } from '@wherry/api';
import { jsonEqual, omit, ownValue, setOwn } from '@wherry/formats';
import { itemElement } from './list-items.ts';
import { any, type ListShape, type SetShape, type Shape, type StructShape } from './shape.ts';
import { type Fields, hasNoFields, isEmptyList, isFields } from './values.ts';

/**
 * The configuration wins where both have a value. Nothing is removed, and explicit nulls are kept. Parts that do not
 * change are those of `live`, so that comparing them is quick.
 */
export function mergeObjects(shape: StructShape, live: Fields, config: Fields): Fields {
  return mergeValues(shape, live, config) as Fields;
}

/** Undefined means absent. */
function mergeValues(shape: Shape, live: unknown, config: unknown): unknown {
  if (config === undefined) {
    return live;
  }
  if (live === undefined) {
    return config;
  }
  switch (shape.kind) {
    case 'struct':
      return hasNoFields(live) && hasNoFields(config)
        ? config
        : mergeFields((name) => shape.fields.get(name)?.shape ?? any, live, withoutStoredNulls(shape, live, config));
    case 'map':
      return hasNoFields(live) && hasNoFields(config) ? config : mergeFields(() => shape.values, live, config);
    case 'any':
      // Without a schema, a null counts as an object without fields.
      return !hasNoFields(live) && (config === null || isFields(config))
        ? mergeFields(() => any, live, config)
        : config;
    case 'list':
    case 'set':
      return isEmptyList(live) && isEmptyList(config) ? config : mergeLists(shape, live, config);
    case 'scalar':
    case 'atomic':
    case 'array':
      return jsonEqual(live, config) ? live : config;
  }
}

/** Leaves out the nulls that change nothing, because upstream's live object has null for such a field too. */
function withoutStoredNulls({ nullFields }: StructShape, live: unknown, config: unknown): unknown {
  if (!isFields(live) || !isFields(config)) {
    return config;
  }
  const isUnset = (value: unknown): boolean => value === undefined || jsonEqual(value, []);
  const same = nullFields.filter((name) => config[name] === null && isUnset(live[name]));
  return same.length === 0 ? config : omit(config, ...same);
}

function mergeFields(shapeOf: (name: string) => Shape, live: unknown, config: unknown): Fields {
  const fromLive: Fields = isFields(live) ? live : {};
  const fromConfig: Fields = isFields(config) ? config : {};
  let merged: Record<string, unknown> | undefined;
  for (const name in fromConfig) {
    const old = ownValue(fromLive, name);
    const value = old === fromConfig[name] ? old : mergeValues(shapeOf(name), old, fromConfig[name]);
    if (value === old) {
      continue;
    }
    merged ??= { ...fromLive };
    setOwn(merged, name, value);
  }
  // The note is of an earlier request.
  if (merged !== undefined) {
    noteSentEmpty(merged, undefined);
  }
  return merged ?? fromLive;
}

interface Item {
  readonly element: string;
  readonly value: unknown;
}

/** Items of the configuration keep its order. Live-only items stay between the same neighbours where possible. */
function mergeLists(shape: ListShape | SetShape, live: unknown, config: unknown): unknown[] {
  const fromLive = itemsOf(shape, live);
  const fromConfig = itemsOf(shape, config);
  const configured = new Set(fromConfig.map(({ element }) => element));
  const present = presentValues(fromLive);
  const shared = fromConfig.filter(({ element }) => present.has(element)).map(({ element }) => element);
  const placed = new Set<string>();
  const merged: unknown[] = [];
  let nextShared = 0;
  const place = ({ element, value }: Item): void => {
    placed.add(element);
    merged.push(present.has(element) ? mergeValues(shape.items, present.get(element), value) : value);
  };
  let left = 0;
  let right = 0;
  while (left < fromLive.length || right < fromConfig.length) {
    const liveItem = fromLive[left];
    const configItem = fromConfig[right];
    if (liveItem !== undefined && configItem !== undefined) {
      if (liveItem.element === configItem.element) {
        place(configItem);
        left += 1;
        right += 1;
        nextShared += 1;
        continue;
      }
      const nextInConfig = shared[nextShared];
      if (configured.has(liveItem.element) && nextInConfig !== undefined && nextInConfig !== liveItem.element) {
        left += 1;
        continue;
      }
    }
    if (liveItem !== undefined && !configured.has(liveItem.element)) {
      merged.push(liveItem.value);
      left += 1;
      continue;
    }
    if (liveItem !== undefined && placed.has(liveItem.element)) {
      left += 1;
    }
    if (configItem !== undefined) {
      place(configItem);
      right += 1;
      if (shared[nextShared] === configItem.element) {
        nextShared += 1;
      }
    }
  }
  return Array.isArray(live) && live.length === merged.length && live.every((item, at) => item === merged[at])
    ? live
    : merged;
}

function itemsOf(shape: ListShape | SetShape, list: unknown): readonly Item[] {
  const items: Item[] = [];
  for (const value of Array.isArray(list) ? list : []) {
    const encoded = itemElement(shape, value);
    if ('element' in encoded) {
      items.push({ element: encoded.element, value });
    }
  }
  return items;
}

/** The live items by path element. A duplicated key maps to null, since none of its items can be merged. */
function presentValues(items: readonly Item[]): ReadonlyMap<string, unknown> {
  const values = new Map<string, unknown>();
  for (const { element, value } of items) {
    values.set(element, values.has(element) ? null : value);
  }
  return values;
}
