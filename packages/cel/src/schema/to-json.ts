import { jsonInteger } from '@wherry/formats';
import { ObjectValue } from '../evaluate/object.ts';
import { formatDuration, formatTimestamp } from '../values/time.ts';
import {
  Duration,
  ListValue,
  MapValue,
  OpaqueValue,
  Optional,
  Timestamp,
  TypeValue,
  Uint,
  type Value,
} from '../values/value.ts';

export class NotJson extends Error {
  override readonly name: string = 'NotJson';
}

/** The type name of an object literal does not match its field path. */
export class Misnamed extends NotJson {
  override readonly name = 'Misnamed';
}

/**
 * Converts a CEL value to JSON.
 *
 * @param path the value's field path, starting with `Object`, which object literals must have as their type name
 * @throws NotJson
 */
export function toJson(value: Value, path = ''): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number') {
    return value;
  }
  if (typeof value === 'bigint') {
    return jsonInteger(value);
  }
  if (value instanceof Uint) {
    return jsonInteger(value.value);
  }
  if (value instanceof Uint8Array) {
    return btoa(Array.from(value, (byte) => String.fromCharCode(byte)).join(''));
  }
  if (value instanceof Timestamp) {
    return formatTimestamp(value);
  }
  if (value instanceof Duration) {
    return formatDuration(value);
  }
  if (value instanceof ListValue) {
    return [...value].map((element) => toJson(element, path));
  }
  if (value instanceof MapValue) {
    return mapToJson(value, path);
  }
  if (value instanceof Optional && value.value !== undefined) {
    return toJson(value.value, path);
  }
  const typeName =
    value instanceof TypeValue
      ? 'type'
      : value instanceof OpaqueValue && 'name' in value.type
        ? value.type.name
        : 'optional';
  throw new NotJson(`type conversion not supported for '${typeName}'`);
}

function mapToJson(map: MapValue, path: string): Record<string, unknown> {
  const isObject = map instanceof ObjectValue;
  if (isObject && path !== '' && map.typeName !== path) {
    throw new Misnamed(
      `unexpected type name ${JSON.stringify(map.typeName)}, expected ${JSON.stringify(path)}, which matches field name path from root Object type`,
    );
  }
  // The value of a JSON Patch operation may be an object of any type.
  const fieldPath = (name: string): string => (map.typeName === 'JSONPatch' ? '' : `${map.typeName}.${name}`);
  const entries = [...map.keys()].map((key) => {
    const name = String(key instanceof Uint ? key.value : key);
    return [name, toJson(map.get(key) as Value, isObject ? fieldPath(name) : path)] as const;
  });
  return Object.fromEntries(entries);
}
