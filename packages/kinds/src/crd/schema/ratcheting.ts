// Correlates the parts of a value with those of its old version, for ratcheting and for `oldSelf`.
// Upstream: k8s.io/apiserver/pkg/cel/common/equality.go, CorrelatedObject.
import type { JSONSchemaProps } from '@wherry/api';
import { isObject, type Json, type JsonObject, jsonEqual, ownValue } from '@wherry/formats';

/** Returns a lookup of each item's old version. Only lists of type `map` can be correlated. */
export function oldItems(
  { 'x-kubernetes-list-type': type, 'x-kubernetes-list-map-keys': keys = [] }: JSONSchemaProps,
  old: Json | undefined,
): (item: Json) => Json | undefined {
  if (type !== 'map' || !Array.isArray(old)) {
    return () => undefined;
  }
  const byKey = new Map((old as readonly Json[]).map((item) => [listMapKey(item, keys), item]));
  return (item) => byKey.get(listMapKey(item, keys));
}

function listMapKey(item: Json, keys: readonly string[]): string {
  return isObject(item) ? JSON.stringify(keys.map((key) => ownValue(item as JsonObject, key) ?? null)) : '';
}

export function oldField(old: Json | undefined, name: string): Json | undefined {
  return isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
}

/**
 * Whether errors about a value are ratcheted. The order of a list of type `map` does not count, and an object with a field
 * that its schema does not specify never counts as unchanged.
 */
export function isUnchanged(schema: JSONSchemaProps, value: Json, old: Json | undefined): boolean {
  const { properties, additionalProperties, items } = schema;
  if (isObject(value) && isObject(old)) {
    const fields = Object.entries(value);
    if (fields.length !== Object.keys(old).length) {
      return false;
    }
    return fields.every(([name, field]) => {
      const child = ownValue(properties, name) ?? additionalProperties;
      return typeof child === 'object' && isUnchanged(child, field, oldField(old, name));
    });
  }
  if (schema['x-kubernetes-list-type'] === 'map' && Array.isArray(value) && Array.isArray(old)) {
    if (value.length !== old.length) {
      return false;
    }
    const before = oldItems(schema, old);
    return (value as readonly Json[]).every((item) => isUnchanged(items as JSONSchemaProps, item, before(item)));
  }
  return old !== undefined && jsonEqual(value, old);
}
