import { ownValue, setOwn } from './own-keys.ts';
import { isObject, type Json, type JsonObject } from './values.ts';

/** JSON merge patch (RFC 7386): null removes, objects merge, everything else replaces. */
export function applyMergePatch(target: Json | undefined, patch: Json): Json {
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
