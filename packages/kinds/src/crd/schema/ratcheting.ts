// What a part of an object was before an update, as far as that can be told.
import type { JSONSchemaProps } from '@wherry/api';
import { isObject, type Json, type JsonObject, ownValue } from '@wherry/formats';

/** Of each item of a list: only those that have keys can be told. */
export function oldItems(
  { 'x-kubernetes-list-type': type, 'x-kubernetes-list-map-keys': keys = [] }: JSONSchemaProps,
  old: Json | undefined,
): (item: Json) => Json | undefined {
  if (type !== 'map' || !Array.isArray(old)) return () => undefined;
  const known = new Map((old as readonly Json[]).map((item) => [keyOf(item, keys), item]));
  return (item) => known.get(keyOf(item, keys));
}

function keyOf(item: Json, keys: readonly string[]): string {
  return isObject(item) ? JSON.stringify(keys.map((key) => ownValue(item as JsonObject, key) ?? null)) : '';
}

export function oldField(old: Json | undefined, name: string): Json | undefined {
  return isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
}
