// The patches of client-side apply and of edits. An apply's is made of two differences: what the manifest adds or changes
// relative to the live object, and what it has removed since it was last applied. All other live fields are left alone.
// Upstream: CreateThreeWayMergePatch in k8s.io/apimachinery/pkg/util/strategicpatch/patch.go, and pkg/util/jsonmergepatch.
import { combineStrategicPatches, type PatchMeta } from '@wherry/api';
import { applyMergePatch, isObject, type Json, type JsonObject, setOwn } from '@wherry/formats';
import { strategicDiff } from './strategic-diff.ts';

/**
 * @param meta says how fields merge; undefined for a custom resource, whose lists are replaced
 * @returns a strategic merge patch, or a JSON merge patch without `meta`; empty if nothing changes
 * @throws PatchError for a list whose items cannot be matched
 */
export function threeWayPatch(
  last: JsonObject,
  desired: JsonObject,
  live: JsonObject,
  meta: PatchMeta | undefined,
): JsonObject {
  if (meta === undefined) {
    // A null counts only in the apply that introduces it, so another writer may set that field afterwards.
    const changes = leaves(twoWayPatch(live, desired, meta), (value) => value !== null);
    const deletions = leaves(twoWayPatch(last, desired, meta), (value) => value === null);
    return applyMergePatch(deletions, changes) as JsonObject;
  }
  const changes = strategicDiff(live, desired, meta, { changes: true, deletions: false });
  const deletions = strategicDiff(last, desired, meta, { changes: false, deletions: true });
  return combineStrategicPatches(deletions, changes, meta);
}

/**
 * The patch that makes `to` of `from`. Without `meta` no field has a strategy, which gives a JSON merge patch.
 * @throws PatchError for a list whose items cannot be matched
 */
export function twoWayPatch(from: JsonObject, to: JsonObject, meta: PatchMeta | undefined): JsonObject {
  return strategicDiff(from, to, meta, { changes: true, deletions: true });
}

/** The part of a JSON merge patch that has the wanted values. A list and an empty object are values. */
function leaves(patch: JsonObject, isWanted: (value: Json) => boolean): JsonObject {
  const part: Record<string, Json> = {};
  for (const [key, value = null] of Object.entries(patch)) {
    if (isObject(value) && Object.keys(value).length > 0) {
      const inner = leaves(value, isWanted);
      if (Object.keys(inner).length > 0) {
        setOwn(part, key, inner);
      }
    } else if (isWanted(value)) {
      setOwn(part, key, value);
    }
  }
  return part;
}
