// Takes one change out of an object that others may have written since. A field gets its former value only if it still
// has the value that the change gave it, and no other field manager has come to own it.
import type { ApiObject } from '@wherry/api';
import { isObject, jsonEqual, omit, ownValue, pick } from '@wherry/formats';
import { isRunManager } from './ownership.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Change {
  readonly before: ApiObject;
  readonly after: ApiObject;
}

interface Versions<T = unknown> {
  readonly before: T;
  readonly after: T;
  readonly now: T;
}

interface Place {
  readonly path: string;
  /** What other managers own at and below it, in the form of `fieldsV1`. */
  readonly owned: readonly Fields[];
  /** Collects the paths that keep their present values. */
  readonly kept: string[];
}

/** Matches the paths of maps whose entries do not depend on each other, so that a missing map counts as empty. */
const MAP = /\.(metadata|labels|annotations|data|binaryData|nodeSelector|limits|requests)$/;
/** The first of these that the items of a list have tells them apart. */
const itemKeys = [['uid'], ['mountPath'], ['name'], ['key', 'effect'], ['containerPort'], ['port']] as const;

/**
 * @param changes oldest first
 * @returns the object without them, and the fields that others have written since
 */
export function withoutChanges(
  current: ApiObject,
  changes: readonly Change[],
): { readonly object: ApiObject; readonly kept: readonly string[] } {
  const kept: string[] = [];
  const owned = ownedByOthers(current);
  let now = writable(current);
  for (const { before, after } of changes.toReversed()) {
    now = revert({ before: writable(before), after: writable(after), now }, { path: '', owned, kept }) as Fields;
    owned.push(...ownedByOthers(before));
  }
  const fixed = omit(current.metadata ?? {}, ...writableMetadata);
  const metadata = { ...fixed, ...(now['metadata'] as Fields | undefined) };
  return { object: { ...now, ...pick(current as Fields, 'status'), metadata }, kept: [...new Set(kept)] };
}

const writableMetadata = ['labels', 'annotations', 'finalizers', 'ownerReferences'] as const;

/** Returns the object without the fields that the API server and the controllers keep up to date. */
export function writable(object: ApiObject): Fields {
  return { ...omit(object as Fields, 'status'), metadata: pick(object.metadata ?? {}, ...writableMetadata) };
}

function ownedByOthers({ metadata }: ApiObject): Fields[] {
  const entries = (metadata?.managedFields ?? []).filter(({ manager }) => !isRunManager(manager));
  return entries.map(({ fieldsV1 }) => (fieldsV1 ?? {}) as Fields);
}

function revert(versions: Versions, place: Place): unknown {
  const { before, after, now } = versions;
  if (jsonEqual(before, after) || jsonEqual(before, now)) {
    return now;
  }
  const keptBefore = place.kept.length;
  const inParts = revertFields(versions, place) ?? revertItems(versions, place);
  const isUntouched = inParts === undefined ? place.owned.length === 0 : place.kept.length === keptBefore;
  if (isUntouched && jsonEqual(after, now)) {
    return before;
  }
  if (inParts === undefined) {
    place.kept.push(place.path);
  }
  return inParts ?? now;
}

/** @returns undefined unless the value is an object in all three versions */
function revertFields(versions: Versions, { path, owned, kept }: Place): Fields | undefined {
  const missing = MAP.test(path) ? {} : undefined;
  const { before = missing, after = missing, now = missing } = versions;
  if (!isObject(before) || !isObject(after) || !isObject(now)) {
    return undefined;
  }
  const entries = [...new Set([now, before].flatMap(Object.keys))].map((key) => {
    const field = { before: ownValue(before, key), after: ownValue(after, key), now: ownValue(now, key) };
    const inner = owned.map((fields) => fields[`f:${key}`]).filter(isObject);
    return [key, revert(field, { path: `${path}.${key}`, owned: inner, kept })] as const;
  });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** @returns undefined unless the value is a list whose items can be told apart */
function revertItems(versions: Versions, { path, owned, kept }: Place): readonly unknown[] | undefined {
  const [before, after, now] = [versions.before, versions.after, versions.now].map((list) => byKey(list ?? [], path));
  if (before === undefined || after === undefined || now === undefined) {
    return undefined;
  }
  const keys = [...now.keys()];
  for (const [index, key] of [...before.keys()].entries()) {
    if (!now.has(key)) {
      keys.splice(index, 0, key);
    }
  }
  return keys.flatMap((key) => {
    const item = { before: before.get(key), after: after.get(key), now: now.get(key) };
    const entries = owned.flatMap((fields) => Object.entries(fields));
    const inner = entries.filter(([name]) => namesItem(name, item.now)).map(([, fields]) => fields as Fields);
    return revert(item, { path: `${path}[${key}]`, owned: inner, kept }) ?? [];
  });
}

function byKey(list: unknown, path: string): ReadonlyMap<string, unknown> | undefined {
  if (!Array.isArray(list)) {
    return undefined;
  }
  const items = new Map<string, unknown>();
  for (const item of list) {
    // In other lists of texts, such as the arguments of a command, the order has a meaning.
    const key = path.endsWith('.finalizers') ? String(item) : keyOf(item);
    if (key === undefined || items.has(key)) {
      return undefined;
    }
    items.set(key, item);
  }
  return items;
}

function keyOf(item: unknown): string | undefined {
  if (!isObject(item)) {
    return undefined;
  }
  const names = itemKeys.find(([first]) => item[first] !== undefined);
  return names?.map((name) => item[name]).join(':');
}

/** `fieldsV1` names an item by its key fields, as in `k:{"name":"web"}`, or by its value. */
function namesItem(name: string, item: unknown): boolean {
  if (!name.startsWith('k:') || !isObject(item)) {
    return name === `v:${JSON.stringify(item)}`;
  }
  return Object.entries(JSON.parse(name.slice('k:'.length))).every(([key, value]) => item[key] === value);
}
