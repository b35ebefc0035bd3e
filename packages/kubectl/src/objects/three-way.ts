// The patch of client-side apply: what the manifest adds or changes relative to the live object, and what it has
// removed since it was last applied. All other live fields are left alone.
// Upstream: CreateThreeWayMergePatch in k8s.io/apimachinery/pkg/util/strategicpatch/patch.go, and pkg/util/jsonmergepatch.
import type { MergeField, PatchMeta } from '@wherry/api';
import { goText, isList, isObject, type Json, type JsonObject, jsonEqual, ownValue, setOwn } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';

/**
 * @param meta says how fields merge; undefined for a custom resource, whose lists are replaced
 * @param retainsKeys the object is a union, which loses the keys that the manifest does not have
 * @returns a strategic merge patch, or a JSON merge patch without `meta`; empty if nothing changes
 */
export function threeWayPatch(
  last: JsonObject,
  desired: JsonObject,
  live: JsonObject,
  meta: PatchMeta | undefined,
  retainsKeys = false,
): JsonObject {
  const patch: Record<string, Json> = {};
  for (const key of Object.keys(last)) if (!Object.hasOwn(desired, key)) setOwn(patch, key, null);
  for (const [key, value = null] of Object.entries(desired)) {
    const field = meta?.field(key);
    const before = ownValue(last, key);
    const current = ownValue(live, key);
    if (isObject(value) && isObject(current)) {
      if (field?.replace === true) {
        setOwn(patch, key, value);
        continue;
      }
      const changes = threeWayPatch(isObject(before) ? before : {}, value, current, field?.meta, field?.retainKeys);
      if (Object.keys(changes).length > 0) setOwn(patch, key, changes);
    } else if (isList(value) && isList(current) && current.length > 0 && field?.merge === true) {
      Object.assign(patch, diffList(key, isList(before) ? before : [], value, current, field));
    } else if (current === undefined || !jsonEqual(value, current)) {
      setOwn(patch, key, value);
    }
  }
  if (!retainsKeys) return patch;
  const retained = Object.keys(desired)
    .filter((key) => desired[key] !== null)
    .sort();
  const differs = Object.keys(patch).length > 0 || Object.keys(live).some((key) => !Object.hasOwn(desired, key));
  return retained.length > 0 && differs ? { ...patch, $retainKeys: retained } : patch;
}

/** The changes of a list that merges, and the directive that gives its items the manifest's order. */
function diffList(
  name: string,
  last: readonly Json[],
  desired: readonly Json[],
  live: readonly Json[],
  { mergeKey, meta, retainKeys }: MergeField,
): JsonObject {
  const idOf = (item: Json): Json => {
    if (mergeKey === undefined) return item;
    const id = isObject(item) ? item[mergeKey] : undefined;
    if (id !== undefined) return id;
    throw new CommandError(`map: ${goText(item)} does not contain declared merge key: ${mergeKey}`);
  };
  const reference = (item: Json): Json => (mergeKey === undefined ? item : { [mergeKey]: idOf(item) });
  // Items that share a key, such as one port for TCP and for UDP, are paired in their order.
  const lastItems = Map.groupBy(last, idOf);
  const liveItems = Map.groupBy(live, idOf);
  // A deletion removes all items with its key, so those that stay are sent again.
  for (const [id, items] of Map.groupBy(desired, idOf)) {
    if ((lastItems.get(id)?.length ?? 0) > items.length) liveItems.delete(id);
  }
  const changes = desired.flatMap((item): readonly Json[] => {
    const before = lastItems.get(idOf(item))?.shift();
    const current = liveItems.get(idOf(item))?.shift();
    if (current === undefined) return [item];
    if (!isObject(item) || !isObject(current)) return [];
    const patch = threeWayPatch(isObject(before) ? before : {}, item, current, meta, retainKeys);
    return Object.keys(patch).length === 0 ? [] : [{ ...patch, ...(reference(item) as JsonObject) }];
  });
  const removed = [...lastItems.values()].flat().map(reference);
  const order = desired.map(reference);
  if (changes.length + removed.length === 0 && jsonEqual(order, live.map(reference))) return {};
  const items = [...changes];
  if (mergeKey !== undefined) {
    for (const id of removed) items.push({ $patch: 'delete', ...(id as JsonObject) });
  }
  const patch: Record<string, Json> = {};
  if (items.length > 0) setOwn(patch, name, items);
  if (mergeKey === undefined && removed.length > 0) patch[`$deleteFromPrimitiveList/${name}`] = removed;
  if (order.length > 0) patch[`$setElementOrder/${name}`] = order;
  return patch;
}
