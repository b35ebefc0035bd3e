// The Go types of a configuration file's fields, as far as a decoder checks them.
import { isList, isObject, type Json, type JsonObject, parseDuration } from '@wherry/formats';

export type FieldType =
  | 'bool'
  | 'int32'
  | 'int64'
  | 'float32'
  | 'string'
  | 'duration'
  | 'quantity'
  /** A duration, or a number of nanoseconds. */
  | 'period'
  | { readonly list: FieldType }
  | { readonly map: FieldType }
  | { readonly struct: Readonly<Record<string, FieldType>> };

const QUANTITY = /^[+-]?(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/;

/**
 * As in Go, null fits every type, and unknown keys of a struct are no error.
 * @param target the kind and the path of the field
 * @throws Error with the message of Go's decoder
 */
export function checkType(value: Json, type: FieldType, target: string): void {
  if (value === null) return;
  if (!hasKind(value, type)) {
    const found = isList(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    throw new Error(`json: cannot unmarshal ${found} into Go struct field ${target} of type ${nameOf(type)}`);
  }
  if (typeof type === 'string') {
    checkText(value, type, target);
  } else if ('list' in type) {
    for (const item of value as readonly Json[]) checkType(item, type.list, target);
  } else if ('map' in type) {
    for (const [key, item = null] of Object.entries(value as JsonObject))
      checkType(item, type.map, `${target}[${key}]`);
  } else {
    for (const [key, inner] of Object.entries(type.struct)) {
      checkType((value as JsonObject)[key] ?? null, inner, `${target}.${key}`);
    }
  }
}

/** The keys of a list's items that their struct does not have. */
export function unknownItemKeys(value: Json, type: FieldType): readonly string[] {
  const item = typeof type !== 'string' && 'list' in type ? type.list : 'string';
  if (typeof item === 'string' || !('struct' in item) || !isList(value)) return [];
  return value.flatMap((each) => Object.keys(each ?? {})).filter((key) => !Object.hasOwn(item.struct, key));
}

function checkText(value: Json, type: FieldType, target: string): void {
  if (typeof value !== 'string') return;
  if ((type === 'duration' || type === 'period') && parseDuration(value) === undefined) {
    throw new Error(`time: invalid duration ${JSON.stringify(value)} in ${target}: write it as 10s or 1m30s`);
  }
  if (type === 'quantity' && !QUANTITY.test(value.trim())) {
    throw new Error(`invalid quantity ${JSON.stringify(value)} in ${target}: write it as 100Mi`);
  }
}

function hasKind(value: Json, type: FieldType): boolean {
  if (typeof type !== 'string') return 'list' in type ? isList(value) : isObject(value);
  switch (type) {
    case 'bool':
      return typeof value === 'boolean';
    case 'int32':
      return typeof value === 'number' && Number.isInteger(value) && value >= -(2 ** 31) && value < 2 ** 31;
    case 'int64':
      return Number.isInteger(value);
    case 'float32':
      return typeof value === 'number';
    case 'string':
    case 'duration':
      return typeof value === 'string';
    case 'quantity':
      return typeof value === 'string' || typeof value === 'number';
    case 'period':
      return typeof value === 'string' || Number.isInteger(value);
  }
}

function nameOf(type: FieldType): string {
  if (typeof type === 'string') return type === 'duration' ? 'string' : type;
  if ('list' in type) return `[]${nameOf(type.list)}`;
  return 'map' in type ? `map[string]${nameOf(type.map)}` : 'object';
}
