// The patch of client-side apply: what the manifest adds or changes relative to the live object, and what it has
// removed since it was last applied. All other live fields are left alone.
// Upstream: k8s.io/apimachinery/pkg/util/strategicpatch/patch.go, CreateThreeWayMergePatch.

import type { SchemaNode } from '@wherry/api';
import { isObject, jsonEqual, ownValue, setOwn } from '@wherry/formats';

type Json = unknown;
type JsonObject = Readonly<Record<string, Json>>;

/**
 * @param schema says how lists merge; undefined for a custom resource, whose lists are replaced
 * @returns a strategic merge patch, or a JSON merge patch without a schema; empty if nothing changes
 */
export function threeWayPatch(
  last: JsonObject,
  desired: JsonObject,
  live: JsonObject,
  schema: SchemaNode | undefined,
): JsonObject {
  const patch: Record<string, Json> = {};
  for (const key of Object.keys(last)) {
    if (!Object.hasOwn(desired, key) && Object.hasOwn(live, key)) setOwn(patch, key, null);
  }
  for (const [key, value] of Object.entries(desired)) {
    const field = lookUpPatchMeta(schema, key);
    const current = ownValue(live, key);
    if (field?.merges === true && field.mergeKey === undefined && Array.isArray(value) && Array.isArray(current)) {
      Object.assign(patch, diffSets(key, ownValue(last, key), value, current));
      continue;
    }
    const difference = diffValue(ownValue(last, key), value, current, field);
    if (difference === undefined) continue;
    if (isObject(difference) && field?.retainKeys === true && isObject(value)) {
      patch[key] = { ...difference, $retainKeys: Object.keys(value).sort() };
    } else setOwn(patch, key, difference);
  }
  return patch;
}

/** The patch for one value; undefined if the live value already matches. */
function diffValue(last: Json, desired: Json, live: Json, meta: PatchMeta | undefined): Json | undefined {
  if (isObject(desired) && isObject(live)) {
    const patch = threeWayPatch(isObject(last) ? last : {}, desired, live, meta?.schema);
    return Object.keys(patch).length === 0 ? undefined : patch;
  }
  if (Array.isArray(desired) && Array.isArray(live) && meta?.merges === true && meta.mergeKey !== undefined) {
    return diffKeyed(Array.isArray(last) ? last : [], desired, live, meta.schema, meta.mergeKey);
  }
  return jsonEqual(desired, live) ? undefined : desired;
}

/** Lists with a merge key: items are patched by key, and removed items get a delete directive. */
function diffKeyed(
  last: readonly Json[],
  desired: readonly Json[],
  live: readonly Json[],
  schema: SchemaNode | undefined,
  key: string,
): Json | undefined {
  const byKey = (items: readonly Json[]) => new Map(items.filter(isObject).map((item) => [item[key], item] as const));
  const [lastItems, desiredItems, liveItems] = [byKey(last), byKey(desired), byKey(live)];
  const changes: Json[] = [];
  for (const [id, item] of desiredItems) {
    const current = liveItems.get(id);
    if (current === undefined) changes.push(item);
    else {
      const difference = threeWayPatch(lastItems.get(id) ?? {}, item, current, schema);
      if (Object.keys(difference).length > 0) changes.push({ ...difference, [key]: id });
    }
  }
  for (const id of lastItems.keys()) {
    if (!desiredItems.has(id) && liveItems.has(id)) changes.push({ $patch: 'delete', [key]: id });
  }
  return changes.length === 0 ? undefined : changes;
}

/** Lists of primitives that merge as sets, such as finalizers: the additions, and a directive for the removals. */
function diffSets(key: string, last: Json, desired: readonly Json[], live: readonly Json[]): JsonObject {
  const added = desired.filter((value) => !live.includes(value));
  const before: readonly Json[] = Array.isArray(last) ? last : [];
  const dropped = before.filter((value) => !desired.includes(value) && live.includes(value));
  return {
    ...(added.length === 0 ? {} : { [key]: added }),
    ...(dropped.length === 0 ? {} : { [`$deleteFromPrimitiveList/${key}`]: dropped }),
  };
}

interface PatchMeta {
  readonly schema: SchemaNode | undefined;
  readonly merges: boolean;
  readonly mergeKey: string | undefined;
  readonly retainKeys: boolean;
}

/** A field's patch strategy and schema. For a list, the schema is that of its items. */
function lookUpPatchMeta(schema: SchemaNode | undefined, key: string): PatchMeta | undefined {
  if (schema?.type === 'map') return { schema: schema.values, merges: false, mergeKey: undefined, retainKeys: false };
  const field = schema?.type === 'object' ? schema.fields.get(key) : undefined;
  if (field === undefined) return undefined;
  const { node, patchStrategy } = field;
  return {
    schema: node.type === 'array' ? node.items : node,
    merges: patchStrategy.includes('merge'),
    mergeKey: field.patchMergeKey,
    retainKeys: patchStrategy.includes('retainKeys'),
  };
}
