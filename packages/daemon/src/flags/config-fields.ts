// Turns the fields of a configuration file into the texts of flags.
import { isList, isObject, type Json, type JsonObject, jsonEqual, ownValue, parseDuration } from '@wherry/formats';
import type { ConfigFormat, FlagField } from './config-format.ts';
import type { Flag, FlagSpec } from './flags.ts';

export interface FieldText {
  readonly path: string;
  readonly field: FlagField;
  /** As if the flag had been given once for each. */
  readonly texts: readonly string[];
}

export interface ReadFields {
  readonly set: readonly FieldText[];
  /** One for each field that has no effect. */
  readonly warnings: readonly string[];
}

/** @throws Error with the message of Go's decoder for a value of the wrong type */
export function readFields(format: ConfigFormat, spec: FlagSpec, file: JsonObject): ReadFields {
  const set: FieldText[] = [];
  const warnings: string[] = [];
  const visit = (path: string, value: Json, field = ownValue(format.fields, path)): void => {
    const expect = (isRight: boolean, found: Json, type: string): void => {
      if (isRight) return;
      const target = `Go struct field ${format.kind}.${path} of type ${type}`;
      throw new Error(`json: cannot unmarshal ${goKind(found)} into ${target}`);
    };
    if (value === null) return;
    if (field === undefined) {
      if (!Object.keys(format.fields).some((known) => known.startsWith(`${path}.`))) {
        warnings.push(`field "${path}" has no effect: it is unknown or not supported`);
        return;
      }
      expect(isObject(value), value, 'object');
      visitAll(`${path}.`, value as JsonObject);
    } else if ('always' in field) {
      if (value === '0s' || value === '' || jsonEqual(value, field.always)) return;
      warnings.push(`field "${path}" has no effect: it is always ${JSON.stringify(field.always)}`);
    } else {
      const kind = field.isJoined ? 'string' : (spec[field.flag]?.kind ?? 'string');
      const texts = textsOf(field, kind, value, expect);
      const isZero = value === '' || value === 0 || (kind === 'duration' && parseDuration(String(value)) === 0);
      if (!isZero || field.keepsZero) set.push({ path, field, texts });
    }
  };
  const visitAll = (prefix: string, object: JsonObject): void => {
    for (const [key, value = null] of Object.entries(object)) {
      // A key with a dot is no path, although it looks like one.
      if (key.includes('.')) visit(`${prefix}['${key}']`, value);
      else visit(prefix + key, value);
    }
  };
  const { apiVersion: _version, kind: _kind, ...fields } = file;
  visitAll('', fields);
  return { set, warnings };
}

type Expect = (isRight: boolean, found: Json, type: string) => void;

const goKind = (value: Json): string => (isList(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value);

function textsOf(field: FlagField, kind: Flag['kind'], value: Json, expect: Expect): readonly string[] {
  const scalar = (found: Json, type: string): string => {
    const jsonKind = type === 'float32' ? 'number' : type;
    const hasType = type === 'int32' ? Number.isInteger(found) : goKind(found) === jsonKind;
    expect(hasType, found, type);
    return String(found);
  };
  if (field.isFloat) return [scalar(value, 'float32')];
  if (kind === 'integer') return [scalar(value, 'int32')];
  if (kind === 'boolean') return [scalar(value, 'bool')];
  if (kind !== 'list') return [scalar(value, 'string')];
  const { separator, item, values = 'string' } = field;
  if (separator !== undefined) {
    expect(isObject(value), value, `map[string]${values}`);
    return Object.entries(value as JsonObject).flatMap(([key, each = null]) =>
      each === null ? [] : [key + separator + scalar(each, values)],
    );
  }
  expect(isList(value), value, item === undefined ? '[]string' : '[]object');
  return (value as readonly Json[]).map((each) => {
    if (item === undefined) return scalar(each, 'string');
    expect(isObject(each) && each !== null, each, 'object');
    return item.toFlag(each as JsonObject);
  });
}
