// Correlates the parts of a value with those of its old version, for ratcheting and for `oldSelf`.
// Upstream: k8s.io/apiserver/pkg/cel/common/equality.go, CorrelatedObject.
import type { JSONSchemaProps } from '@wherry/api';
import { isObject, type Json, type JsonObject, ownValue } from '@wherry/formats';

/** Returns a lookup of each item's old version. Only lists of type `map` can be correlated. */
export function oldItems(
  { 'x-kubernetes-list-type': type, 'x-kubernetes-list-map-keys': keys = [] }: JSONSchemaProps,
  old: Json | undefined,
): (item: Json) => Json | undefined {
  if (type !== 'map' || !Array.isArray(old)) return () => undefined;
  const byKey = new Map((old as readonly Json[]).map((item) => [listMapKey(item, keys), item]));
  return (item) => byKey.get(listMapKey(item, keys));
}

function listMapKey(item: Json, keys: readonly string[]): string {
  return isObject(item) ? JSON.stringify(keys.map((key) => ownValue(item as JsonObject, key) ?? null)) : '';
}

export function oldField(old: Json | undefined, name: string): Json | undefined {
  return isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
}
