// The strategic merge patch from one version of an object to another.
// Upstream: diffMaps in k8s.io/apimachinery/pkg/util/strategicpatch/patch.go.
import { itemKind, keyOf, type MergeField, PatchError, type PatchMeta } from '@wherry/api';
import {
  byBytes,
  goText,
  isList,
  isObject,
  type Json,
  type JsonObject,
  jsonEqual,
  ownValue,
  setOwn,
} from '@wherry/formats';

/** Which differences a patch has. `changes` include additions. */
export interface Wanted {
  readonly changes: boolean;
  readonly deletions: boolean;
}

/**
 * A null in `to` is a value like any other: it is a change if `from` has something else, or nothing.
 * @param retainsKeys the object is a union, which loses the keys that `to` does not have
 * @throws PatchError for a list whose items cannot be matched
 */
export function strategicDiff(
  from: JsonObject,
  to: JsonObject,
  meta: PatchMeta | undefined,
  wanted: Wanted,
  retainsKeys = false,
): JsonObject {
  const patch: Record<string, Json> = {};
  for (const [key, value = null] of Object.entries(to)) {
    const field = meta?.field(key);
    const before = ownValue(from, key);
    const isNested = (isObject(value) && isObject(before)) || (isList(value) && isList(before));
    if (isNested && field === undefined && meta?.refusal !== undefined) {
      if (!jsonEqual(before, value)) {
        throw new PatchError('unmergeable', meta.refusal(key));
      }
    } else if (isObject(value) && isObject(before) && field?.replace === true) {
      if (wanted.changes) {
        setOwn(patch, key, value);
      }
    } else if (isObject(value) && isObject(before)) {
      const inner = strategicDiff(before, value, field?.meta, wanted, field?.retainKeys);
      if (Object.keys(inner).length > 0) {
        setOwn(patch, key, inner);
      }
    } else if (isList(value) && isList(before) && field?.merge === true) {
      const { items, deleted, order } = diffList(before, value, field, wanted);
      if (items.length > 0) {
        setOwn(patch, key, items);
      }
      if (deleted.length > 0) {
        patch[`$deleteFromPrimitiveList/${key}`] = deleted;
      }
      if (order.length > 0) {
        patch[`$setElementOrder/${key}`] = order;
      }
    } else if (wanted.changes && (before === undefined || !jsonEqual(before, value))) {
      setOwn(patch, key, value);
    }
  }
  const removed = Object.keys(from).filter((key) => !Object.hasOwn(to, key));
  if (wanted.deletions) {
    for (const key of removed) {
      setOwn(patch, key, null);
    }
  }
  if (!retainsKeys) {
    return patch;
  }
  const retained = Object.keys(to).filter((key) => to[key] !== null);
  const differs = Object.keys(patch).length > 0 || removed.some((key) => from[key] !== null);
  return retained.length > 0 && differs ? { ...patch, $retainKeys: retained.sort(byBytes) } : patch;
}

/** The parts of a patch for one list that merges. */
interface ListPatch {
  readonly items: readonly Json[];
  /** The scalars to delete. An object is deleted by a directive among the items. */
  readonly deleted: readonly Json[];
  readonly order: readonly Json[];
}

function diffList(from: readonly Json[], to: readonly Json[], field: MergeField, wanted: Wanted): ListPatch {
  if (from.length === 0) {
    return { items: wanted.changes ? to : [], deleted: [], order: [] };
  }
  return itemKind(from, to) === 'object' ? diffObjects(from, to, field, wanted) : diffScalars(from, to, wanted);
}

function diffObjects(from: readonly Json[], to: readonly Json[], field: MergeField, wanted: Wanted): ListPatch {
  const { mergeKey = '', meta, retainKeys } = field;
  const idOf = (item: Json): string => goText(keyOf(item, mergeKey));
  const reference = (item: Json): JsonObject => ({ [mergeKey]: keyOf(item, mergeKey) });
  // Items that share a key, such as one port for TCP and for UDP, are paired from the last, as upstream's sort has them.
  const unpaired = Map.groupBy(from, idOf);
  const changed = [...Map.groupBy(to, idOf).values()].flatMap((same) =>
    same.toReversed().flatMap((item): readonly Json[] => {
      const before = unpaired.get(idOf(item))?.pop();
      if (before === undefined) {
        return wanted.changes ? [item] : [];
      }
      const patch = strategicDiff(before as JsonObject, item as JsonObject, meta, wanted, retainKeys);
      return Object.keys(patch).length === 0 ? [] : [{ ...patch, ...reference(item) }];
    }),
  );
  const removed = wanted.deletions ? [...unpaired.values()].flat() : [];
  const deletions = removed
    .sort((left, right) => byBytes(idOf(left), idOf(right)))
    .map((item) => ({ $patch: 'delete', ...reference(item) }));
  const items = [...changed, ...deletions];
  const order = to.map(reference);
  const isOrdered = items.length > 0 || (wanted.changes && !jsonEqual(order, from.map(reference)));
  return { items, deleted: [], order: isOrdered ? order : [] };
}

function diffScalars(from: readonly Json[], to: readonly Json[], wanted: Wanted): ListPatch {
  const sorted = from.toSorted((left, right) => byBytes(goText(left), goText(right)));
  const unpaired = Map.groupBy(sorted, goText);
  const added = to.filter((item) => unpaired.get(goText(item))?.pop() === undefined);
  const deleted = wanted.deletions ? [...new Set([...unpaired.values()].flat())] : [];
  // Upstream compares with the sorted list, so a manifest in another order always sets its order.
  const isOrdered = deleted.length > 0 || (wanted.changes && !jsonEqual(sorted, to));
  return { items: wanted.changes ? added : [], deleted, order: isOrdered ? to : [] };
}
