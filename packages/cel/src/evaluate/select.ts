// Reads a field of a map or an optional. Upstream: cel-go, interpreter/attributes.go.
import { Failure, ListValue, MapValue, NO_OVERLOAD, Optional, Uint, type Value } from '../values/value.ts';

const noSuchKey = (key: Value): Failure => new Failure(`no such key: ${key instanceof Uint ? key.value : String(key)}`);

export function fieldOf(map: MapValue, key: Value): Value {
  const value = map.get(key);
  return value === undefined ? noSuchKey(key) : value;
}

export function selectOther(value: Value, field: string): Value {
  if (value instanceof Failure) {
    return value;
  }
  return value instanceof Optional ? selectOptional(value, field) : noSuchKey(field);
}

/** `optional.field` and `value.?field`: a missing field is `optional.none()`, not an error. */
export function selectOptional(value: Value, key: Value): Value {
  if (value instanceof Failure) {
    return value;
  }
  const container = value instanceof Optional ? value.value : value;
  if (container instanceof ListValue) {
    return NO_OVERLOAD;
  }
  // Null and scalars have no fields. So `oldObject.?spec` is none in a create.
  if (!(container instanceof MapValue)) {
    return Optional.none;
  }
  const found = container.get(key);
  if (found instanceof Failure) {
    return found;
  }
  return found === undefined ? Optional.none : new Optional(found);
}
