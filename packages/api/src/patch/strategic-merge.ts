// Upstream: k8s.io/apimachinery/pkg/util/strategicpatch/patch.go.
import { isList, isObject, type Json, type JsonObject, setOwn } from '@wherry/formats';
import { PatchError } from './patch-error.ts';
import {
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
}

export interface MergeField {
  /** The strategies within the value, a list's items or a map's values. */
  readonly meta: PatchMeta | undefined;
  readonly mergeKey: string | undefined;
  readonly merge: boolean;
  readonly replace: boolean;
  readonly retainKeys: boolean;
}

/** Limit on patch items with the same merge key, since each is merged into the result of those before it. */
const SAME_KEY_MAX = 32;

const ORDER = '$setElementOrder/';
const DELETE_PRIMITIVES = '$deleteFromPrimitiveList/';
const RETAIN = '$retainKeys';
const PATCH = '$patch';

/**
 * Strategic merge patch, with the directives `$patch`, `$retainKeys`, `$setElementOrder/<list>` and
 * `$deleteFromPrimitiveList/<list>` (Kubernetes API conventions, "strategic merge patch").
 */
export function applyStrategicMerge(original: JsonObject, patch: Json, meta: PatchMeta | undefined): JsonObject {
  if (!isObject(patch)) {
    throw new PatchError('malformed', 'a strategic merge patch is a JSON object');
  }
  return mergeMap(original, patch, meta);
}

function mergeMap(original: JsonObject, patch: JsonObject, meta: PatchMeta | undefined): JsonObject {
  const directive = patch[PATCH];
  if (directive === 'replace') {
    const { [PATCH]: _directive, ...rest } = patch;
    return dropDirectives(rest) as JsonObject;
  }
  if (directive === 'delete') {
    return {};
  }
  if (directive !== undefined) {
    throw new PatchError('malformed', `unknown patch type found: ${String(directive)}`);
  }
  const result: Record<string, Json> = { ...retained(original, patch) };
  const keys = Object.keys(patch);
  const handled = keys.some((key) => key[0] === '$') ? applyListDirectives(result, patch, meta) : undefined;
  for (const key of keys) {
    if (!handled?.has(key)) mergeField(result, key, patch[key] ?? null, meta?.field(key));
  }
  return result;
}

/** @returns the keys of the patch that need no further merging */
function applyListDirectives(
  result: Record<string, Json>,
  patch: JsonObject,
  meta: PatchMeta | undefined,
): Set<string> {
  const handled = new Set<string>([RETAIN]);
  for (const key of Object.keys(patch)) {
    if (key.startsWith(DELETE_PRIMITIVES)) {
      deletePrimitives(result, key.slice(DELETE_PRIMITIVES.length), patch[key]);
      handled.add(key);
    }
  }
  for (const key of Object.keys(patch)) {
    if (key.startsWith(ORDER)) {
      const name = key.slice(ORDER.length);
      mergeOrdered(result, name, patch, patch[key], meta?.field(name));
      handled.add(key);
      handled.add(name);
    }
  }
  return handled;
}

function retained(original: JsonObject, patch: JsonObject): JsonObject {
  const keep = patch[RETAIN];
  if (keep === undefined) {
    return original;
  }
  if (!isList(keep)) {
    throw new PatchError('malformed', `invalid patch format of retainKeys list: ${JSON.stringify(keep)}`);
  }
  const kept = new Set(keep);
  for (const key of Object.keys(patch)) {
    if (key !== RETAIN && !key.startsWith('$') && patch[key] !== null && !kept.has(key)) {
      throw new PatchError('malformed', 'patch contains fields that are not in the retainKeys list');
    }
  }
  return Object.fromEntries(Object.entries(original).filter(([key]) => kept.has(key)));
}

function deletePrimitives(result: Record<string, Json>, name: string, values: Json | undefined): void {
  if (!isList(values)) {
    throw new PatchError('malformed', `invalid patch format of $deleteFromPrimitiveList for ${name}`);
  }
  const current = result[name];
  if (isList(current)) {
    const deleted = new Positions(values, undefined);
    result[name] = current.filter((item) => deleted.of(item) < 0);
  }
}

function mergeOrdered(
  result: Record<string, Json>,
  name: string,
  patch: JsonObject,
  order: Json | undefined,
  field: MergeField | undefined,
): void {
  if (!isList(order)) {
    throw new PatchError('malformed', `invalid patch format of setElementOrder list for ${name}`);
  }
  const items = patch[name];
  if (items === null) {
    delete result[name];
    return;
  }
  const original = result[name];
  const mergeKey = field?.mergeKey;
  if (isList(items)) {
    checkOrder(items, order, mergeKey, name);
  }
  if (!isList(original) && !isList(items)) {
    return;
  }
  let server = isList(original) ? original : [];
  let merged = server;
  if (isList(items) && isList(original)) {
    merged = mergeList(original, items, field);
    if (mergeKey !== undefined) server = serverOrderAfter(original, items, mergeKey);
  } else if (isList(items)) {
    merged = asNewValue(items) as readonly Json[];
  }
  setOwn(result, name, orderList(merged, order, server, mergeKey));
}

/** The order list must name the items of the patch in their order, and a repeated merge key as often as they have it. */
function checkOrder(items: readonly Json[], order: readonly Json[], mergeKey: string | undefined, name: string): void {
  if (order.length === 0) return;
  const positions = new Positions(order, mergeKey);
  const wanted = items.filter((item) => !isObject(item) || item[PATCH] === undefined).map((item) => positions.of(item));
  let foundCount = 0;
  for (const named of order) {
    if (positions.of(named) === wanted[foundCount]) foundCount += 1;
  }
  if (foundCount < wanted.length) {
    throw new PatchError(
      'malformed',
      `The order in patch list:\n${JSON.stringify(items)}\n doesn't match $setElementOrder list:\n${JSON.stringify(order)}\n for ${name}`,
    );
  }
}

function mergeField(result: Record<string, Json>, key: string, value: Json, field: MergeField | undefined): void {
  if (value === null) {
    delete result[key];
    return;
  }
  const current = Object.hasOwn(result, key) ? result[key] : undefined;
  if (isObject(value) && isObject(current)) {
    const replaces = field?.replace === true && !field.merge;
    setOwn(result, key, replaces ? dropDirectives(value) : mergeMap(current, value, field?.meta));
  } else if (isList(value) && isList(current)) {
    setOwn(result, key, mergeList(current, value, field));
  } else if (hasPatchDirective(value)) {
    delete result[key];
  } else {
    setOwn(result, key, asNewValue(value));
  }
}

function mergeList(original: readonly Json[], patch: readonly Json[], field: MergeField | undefined): readonly Json[] {
  if (!field?.merge) {
    return dropDirectives(patch) as readonly Json[];
  }
  if (original.length === 0 && patch.length === 0) {
    return original;
  }
  const sample = original[0] ?? patch[0];
  if (!isObject(sample)) {
    return orderList(unionOfScalars(original, patch), patch, original, undefined);
  }
  const mergeKey = field.mergeKey;
  if (mergeKey === undefined) {
    throw new PatchError('malformed', 'cannot merge lists without merge key');
  }
  const special = takeSpecialElements(original, patch, mergeKey);
  // Items with the same key are all kept: a node has an InternalIP per IP family.
  if (special.replaced) return dropDirectives(special.patch) as readonly Json[];
  const merged: Json[] = [...special.original];
  const positions = new Positions(merged, mergeKey);
  const merges = new Map<number, number>();
  for (const item of special.patch) {
    if (!isObject(item)) {
      throw new PatchError('malformed', 'a list of objects cannot be merged with scalars');
    }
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
      merged[at] = mergeMap(current, item, field.meta);
    } else {
      positions.add(item, merged.length);
      merged.push(dropDirectives(item) as JsonObject);
    }
  }
  return orderList(merged, special.patch, original, mergeKey);
}

function hasPatchDirective(value: Json): boolean {
  return isObject(value) && value[PATCH] !== undefined;
}

/** The value of a field that the original lacks. Upstream drops each object with `$patch` from it, even for `replace`. */
function asNewValue(value: Json): Json {
  return dropDirectives(value, (part) => !hasPatchDirective(part));
}

/** A copy without directives and nulls, of a value that is taken whole. */
function dropDirectives(value: Json, keeps: (part: Json) => boolean = () => true): Json {
  if (isList(value)) return value.filter(keeps).map((item) => dropDirectives(item, keeps));
  if (!isObject(value)) return value;
  const result: Record<string, Json> = {};
  for (const key of Object.keys(value)) {
    const item = value[key] ?? null;
    if (item !== null && !isDirective(key) && keeps(item)) setOwn(result, key, dropDirectives(item, keeps));
  }
  return result;
}

function isDirective(key: string): boolean {
  return key === PATCH || key === RETAIN || key.startsWith(ORDER) || key.startsWith(DELETE_PRIMITIVES);
}
