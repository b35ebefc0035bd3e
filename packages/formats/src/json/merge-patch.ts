import { ownValue, setOwn } from './own-keys.ts';
import { isList, isObject, type Json, type JsonObject } from './values.ts';

/** JSON merge patch (RFC 7386): null removes, objects merge, everything else replaces. */
export function applyMergePatch(target: Json | undefined, patch: Json): Json {
  // Upstream's library also removes the nulls of objects inside a list, unless the list replaces an object.
  if (isList(patch) && !isObject(target)) {
    return patch.map((item) => applyMergePatch(undefined, item));
  }
  if (!isObject(patch)) {
    return patch;
  }
  const result: Record<string, Json> = isObject(target) ? { ...target } : {};
  for (const key of Object.keys(patch)) {
    const value = patch[key];
    if (value === null || value === undefined) {
      delete result[key];
    } else {
      setOwn(result, key, applyMergePatch(ownValue(result, key), value));
    }
  }
  return result satisfies JsonObject;
}
