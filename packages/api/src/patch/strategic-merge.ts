// Upstream: k8s.io/apimachinery/pkg/util/strategicpatch/patch.go.
import { isList, isObject, type Json, type JsonObject, ownValue, setOwn } from '@wherry/formats';
import { PatchError, unknownDirective, wrongType } from './patch-error.ts';
import {
  checkOrder,
  itemKind,
  keyOf,
  orderList,
  Positions,
  serverOrderAfter,
  takeSpecialElements,
  unionOfScalars,
} from './strategic-lists.ts';

/** The patch strategies of an object's fields. A field without any is merged as plain JSON. */
export interface PatchMeta {
  field(name: string): MergeField | undefined;
  /** Why two objects or lists cannot be merged in a field that `field` does not know. */
  refusal?(name: string): string;
}

export interface MergeField {
  /** The strategies within the value, a list's items or a map's values. */
  readonly meta: PatchMeta | undefined;
  readonly mergeKey: string | undefined;
  readonly merge: boolean;
  readonly replace: boolean;
  readonly retainKeys: boolean;
  /** Upstream has null where this list is empty, so a patch finds nothing to merge with or to replace. */
  readonly isNullIfEmpty?: boolean;
}

/** What a patch is merged into. In another patch, nulls and directives stay, because they are yet to be applied. */
type Target = 'object' | 'patch';

type Draft = Record<string, Json>;

/** Limit on patch items with the same merge key, since each is merged into the result of those before it. */
const SAME_KEY_MAX = 32;

const ORDER = '$setElementOrder/';
const DELETE_PRIMITIVES = '$deleteFromPrimitiveList/';
const RETAIN = '$retainKeys';
const PATCH = '$patch';

/**
 * Strategic merge patch, with the directives `$patch`, `$retainKeys`, `$setElementOrder/<list>` and
 * `$deleteFromPrimitiveList/<list>` (Kubernetes API conventions, "strategic merge patch").
 *
 * A null deletes a field of an object that is merged, and is dropped from the value of a new field. It stays in a value
 * that replaces another, and in a new item of a list. Decoding then makes a zero value of it, such as a label's `""`.
 * @throws PatchError
 */
export function applyStrategicMerge(original: JsonObject, patch: Json, meta: PatchMeta | undefined): JsonObject {
  if (!isObject(patch)) {
    throw new PatchError('malformed', 'a strategic merge patch is a JSON object');
  }
  return mergeMap(original, patch, meta, 'object');
}

/**
 * One patch of two that concern different fields and items, such as the deletions and the changes of an apply.
 * @throws PatchError
 */
export function combineStrategicPatches(
  first: JsonObject,
  second: JsonObject,
  meta: PatchMeta | undefined,
): JsonObject {
  return mergeMap(first, second, meta, 'patch');
}

function mergeMap(original: JsonObject, patch: JsonObject, meta: PatchMeta | undefined, target: Target): JsonObject {
  const directive = patch[PATCH];
  if (directive === 'replace') {
    const { [PATCH]: _directive, ...rest } = patch;
    return rest;
  }
  if (directive === 'delete') {
    return {};
  }
  if (directive !== undefined) {
    throw unknownDirective(directive, patch);
  }

  const result: Draft = { ...(target === 'object' ? retained(original, patch) : original) };
  const keys = Object.keys(patch);
  const ordered = keys.filter((key) => key.startsWith(ORDER)).map((key) => key.slice(ORDER.length));
  for (const name of ordered) {
    mergeOrdered(result, name, patch, meta, target);
  }
  for (const key of keys) {
    const value = patch[key] ?? null;
    if (!isDirective(key)) {
      if (ordered.length === 0 || !Object.hasOwn(patch, ORDER + key)) {
        mergeField(result, key, value, meta, target);
      }
    } else if (target === 'patch') {
      result[key] = value;
    } else if (key.startsWith(DELETE_PRIMITIVES)) {
      deletePrimitives(result, key.slice(DELETE_PRIMITIVES.length), value);
    }
  }
  return result;
}

function isDirective(key: string): boolean {
  return key[0] === '$' && (key === RETAIN || key.startsWith(ORDER) || key.startsWith(DELETE_PRIMITIVES));
}

function retained(original: JsonObject, patch: JsonObject): JsonObject {
  const keep = patch[RETAIN];
  if (keep === undefined) {
    return original;
  }
  const kept = new Set(isList(keep) ? keep : []);
  const isAllowed = (key: string): boolean => kept.has(key) || patch[key] === null || isDirective(key);
  if (!isList(keep) || !Object.keys(patch).every(isAllowed)) {
    throw new PatchError('malformed', 'invalid patch format of retainKeys');
  }
  return Object.fromEntries(Object.entries(original).filter(([key]) => kept.has(key)));
}

/** As upstream, null deletes the whole list, and any other value that is no list is ignored. */
function deletePrimitives(result: Draft, name: string, values: Json): void {
  const current = ownValue(result, name);
  if (values === null) {
    delete result[name];
  } else if (isList(current) && isList(values) && current.length + values.length > 0) {
    itemKind(current, values);
    const deleted = new Positions(values, undefined);
    const kept = current.filter((item) => deleted.of(item) < 0);
    setOwn<Json>(result, name, kept);
  }
}

/** Merges a list for which the patch has `$setElementOrder`. */
function mergeOrdered(
  result: Draft,
  name: string,
  patch: JsonObject,
  meta: PatchMeta | undefined,
  target: Target,
): void {
  const order = asList(patch[ORDER + name]) ?? [];
  const original = asList(ownValue(result, name));
  const items = asList(ownValue(patch, name));
  const field = fieldOf(meta, name);
  const mergeKey = field?.mergeKey;
  checkOrder(items ?? [], order, mergeKey);
  if (original === undefined && items === undefined) {
    return;
  }
  itemKind(original ?? [], items ?? []);
  let server = original ?? [];
  let merged = server;
  if (items !== undefined && original !== undefined) {
    merged = mergeList(original, items, field, target);
    if (mergeKey !== undefined) {
      server = serverOrderAfter(original, items, mergeKey);
    }
  } else if (items !== undefined) {
    merged = newValue(items, 'keep') as readonly Json[];
  }
  setOwn<Json>(result, name, orderList(merged, order, server, mergeKey));
}

function asList(value: Json | undefined): readonly Json[] | undefined {
  if (value === undefined || isList(value)) {
    return value;
  }
  throw wrongType([], value);
}

function mergeField(result: Draft, key: string, value: Json, meta: PatchMeta | undefined, target: Target): void {
  const current = ownValue(result, key);
  if (isObject(value) && isObject(current)) {
    const field = fieldOf(meta, key);
    setOwn<Json>(result, key, field?.replace === true ? value : mergeMap(current, value, field?.meta, target));
  } else if (isList(value) && isList(current) && (current.length > 0 || !meta?.field(key)?.isNullIfEmpty)) {
    setOwn<Json>(result, key, mergeList(current, value, fieldOf(meta, key), target));
  } else if (target === 'patch') {
    if (hasPatchDirective(value)) {
      delete result[key];
    } else {
      setOwn<Json>(result, key, newValue(value, 'keep'));
    }
  } else if (value === null || hasPatchDirective(value)) {
    delete result[key];
  } else {
    setOwn(result, key, newValue(value, 'drop'));
  }
}

function fieldOf(meta: PatchMeta | undefined, name: string): MergeField | undefined {
  const field = meta?.field(name);
  const refusal = field === undefined ? meta?.refusal?.(name) : undefined;
  if (refusal !== undefined) {
    throw new PatchError('unmergeable', refusal);
  }
  return field;
}

function mergeList(
  original: readonly Json[],
  patch: readonly Json[],
  field: MergeField | undefined,
  target: Target,
): readonly Json[] {
  if (!field?.merge) {
    return patch;
  }
  if (original.length === 0 && patch.length === 0) {
    return original;
  }
  const { mergeKey } = field;
  if (itemKind(original, patch) === 'scalar') {
    return orderList(unionOfScalars(original, patch), patch, original, mergeKey);
  }
  if (mergeKey === undefined) {
    throw new PatchError('unmergeable', 'cannot merge lists without merge key');
  }
  const special = takeSpecialElements(original, patch, mergeKey);
  // Items with the same key are all kept: a node has an InternalIP per IP family.
  if (special.replaced) {
    return orderList(special.patch, [], special.patch, mergeKey);
  }
  const merged: Json[] = [...special.original];
  const positions = new Positions(merged, mergeKey);
  const merges = new Map<number, number>();
  for (const item of special.patch) {
    keyOf(item, mergeKey);
    const at = positions.of(item);
    const current = merged[at];
    if (isObject(current)) {
      const count = (merges.get(at) ?? 0) + 1;
      if (count > SAME_KEY_MAX) {
        throw new PatchError(
          'tooLarge',
          `A list of a patch may have at most ${SAME_KEY_MAX} items with one ${mergeKey}`,
        );
      }
      merges.set(at, count);
      merged[at] = mergeMap(current, item as JsonObject, field.meta, target);
    } else {
      positions.add(item, merged.length);
      merged.push(item);
    }
  }
  return orderList(merged, special.patch, special.original, mergeKey);
}

function hasPatchDirective(value: Json): boolean {
  return isObject(value) && (value[PATCH] ?? null) !== null;
}

/** The value of a field that the original lacks. Upstream drops each object with `$patch` from it, even for `replace`. */
function newValue(value: Json, nulls: 'keep' | 'drop'): Json {
  if (isList(value)) {
    return value.filter((item) => !hasPatchDirective(item)).map((item) => newValue(item, nulls));
  }
  if (!isObject(value)) {
    return value;
  }
  const result: Draft = {};
  for (const key of Object.keys(value)) {
    const item = value[key] ?? null;
    if (item === null ? nulls === 'keep' : !hasPatchDirective(item)) {
      setOwn(result, key, newValue(item, nulls));
    }
  }
  return result;
}
