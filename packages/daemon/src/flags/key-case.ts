// Upstream decodes the merged drop-ins with Go's encoding/json, which matches keys in any case. It reads the keys in
// the order of their bytes, so a key in another case loses to the right one if that comes later and has a value.
import { applyMergePatch, isObject, type Json, type JsonObject, ownValue } from '@wherry/formats';
import { type ConfigFormat, nested } from './config-format.ts';

type Keys = readonly string[];

/**
 * Moves the values of the drop-ins' keys in another case to their fields, where upstream reads them.
 * @param dropIns the drop-ins alone, merged
 * @param current the fields that hold without files
 */
export function foldKeyCase(
  format: ConfigFormat,
  merged: JsonObject,
  dropIns: JsonObject,
  current: JsonObject,
): { readonly folded: JsonObject; readonly warnings: readonly string[] } {
  const known = Object.keys(format.fields).map((path) => path.split('.'));
  const warnings: string[] = [];
  let folded: Json = merged;
  for (const [keys, value] of leavesOf(dropIns, [])) {
    const field = known.find((names) =>
      names.every((name, index) => name.toLowerCase() === keys[index]?.toLowerCase()),
    );
    const index = field?.findIndex((name, each) => name !== keys[each]) ?? -1;
    if (field === undefined || index === -1) {
      continue;
    }
    const target = [...field, ...keys.slice(field.length)];
    const comesFirst = String(keys[index]) < String(field[index]);
    const inForce = valueAt(merged, field) === null ? current : merged;
    if (comesFirst && valueAt(inForce, target)) {
      continue;
    }
    folded = applyMergePatch(folded, nested(keys.slice(0, index + 1), null));
    folded = applyMergePatch(folded, nested(target, value));
    warnings.push(`field "${keys.join('.')}" is read as "${target.join('.')}"`);
  }
  return { folded: folded as JsonObject, warnings };
}

function leavesOf(value: Json, keys: Keys): readonly (readonly [Keys, Json])[] {
  if (!isObject(value)) {
    return [[keys, value]];
  }
  return Object.entries(value).flatMap(([key, inner = null]) => leavesOf(inner, [...keys, key]));
}

function valueAt(object: Json, keys: Keys): Json {
  return keys.reduce<Json>((outer, key) => (isObject(outer) ? (ownValue(outer, key) ?? null) : null), object);
}
