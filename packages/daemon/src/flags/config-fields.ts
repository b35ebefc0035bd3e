// Turns the fields of a configuration file into the texts of flags.
import { isList, isObject, type Json, type JsonObject, jsonEqual, ownValue, parseDuration } from '@wherry/formats';
import type { ConfigFormat, FixedField, FlagField } from './config-format.ts';
import { checkType, type FieldType, unknownItemKeys } from './field-types.ts';
import { whyRefused } from './fixed-flags.ts';
import type { FlagSpec } from './flags.ts';

export interface FieldText {
  readonly path: string;
  readonly field: FlagField;
  /** As if the flag had been given once for each. */
  readonly texts: readonly string[];
}

export interface ReadFields {
  readonly set: readonly FieldText[];
  /** Those of all known fields that have a value. */
  readonly paths: readonly string[];
  /** One for each field that has no effect. */
  readonly warnings: readonly string[];
  /** One for each field whose value is invalid, or would restrict something. */
  readonly problems: readonly string[];
}

/** @throws Error with the message of Go's decoder for a value of the wrong type */
export function readFields(format: ConfigFormat, spec: FlagSpec, file: JsonObject): ReadFields {
  const set: FieldText[] = [];
  const paths: string[] = [];
  const warnings: string[] = [];
  const problems: string[] = [];
  const visit = (path: string, value: Json): void => {
    const field = ownValue(format.fields, path);
    const target = `${format.kind}.${path}`;
    if (field === undefined) {
      if (Object.keys(format.fields).some((known) => known.startsWith(`${path}.`))) {
        checkType(value, { struct: {} }, target);
        visitAll(`${path}.`, (value ?? {}) as JsonObject);
      } else {
        warnings.push(unknownField(path));
      }
      return;
    }
    const type = typeOf(field, spec);
    checkType(value ?? (type === 'duration' && !field.isNullable ? '' : null), type, target);
    if (value === null) return;
    paths.push(path);
    warnings.push(...unknownItemKeys(value, type).map((key) => unknownField(`${path}.${key}`)));
    const isZero = value === '' || value === 0 || (type === 'duration' && parseDuration(String(value)) === 0);
    if (isZero && !field.keepsZero) return;
    if ('always' in field) {
      if (isAsAlways(field, type, value)) return;
      const problem = fixedProblem(field, value);
      const reason = field.always === null ? 'it is not supported' : `it is always ${JSON.stringify(field.always)}`;
      if (problem === undefined) warnings.push(`field "${path}" has no effect: ${reason}`);
      else problems.push(`invalid configuration: ${path} ${JSON.stringify(value)} ${problem}`);
      return;
    }
    const texts = textsOf(field, value);
    // As a flag's text, such an item would mean no item at all, or several.
    const wrong = isList(value) ? texts.find((text) => text === '' || text.includes(',')) : undefined;
    const flag = spec[field.flag];
    if (wrong !== undefined && flag?.kind === 'list' && flag.keepsEmptyItems) {
      problems.push(`invalid configuration: ${path} has the invalid item "${wrong}"`);
    } else {
      set.push({ path, field, texts });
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
  return { set, paths, warnings, problems };
}

const unknownField = (path: string): string => `field "${path}" has no effect: it is unknown or not supported`;

function typeOf(field: FlagField | FixedField, spec: FlagSpec): FieldType {
  if (field.type !== undefined) return field.type;
  if ('always' in field) {
    if (typeof field.always === 'boolean') return 'bool';
    return typeof field.always === 'number' ? 'int32' : 'string';
  }
  if (field.isFloat) return 'float32';
  const kind = field.isJoined ? 'string' : (spec[field.flag]?.kind ?? 'string');
  if (kind === 'integer') return 'int32';
  if (kind === 'boolean') return 'bool';
  if (kind !== 'list') return kind;
  return field.separator === undefined ? { list: 'string' } : { map: field.values ?? 'string' };
}

function isAsAlways({ always }: FixedField, type: FieldType, value: Json): boolean {
  if (type === 'duration') return parseDuration(String(value)) === parseDuration(String(always));
  if (always === null) return typeof value === 'object' && Object.keys(value ?? {}).length === 0;
  return jsonEqual(value, always);
}

function fixedProblem({ choices, range, isStricter, lacks }: FixedField, value: Json): string | undefined {
  if (choices !== undefined && ![value].flat().every((item) => choices.includes(String(item)))) {
    return `must be one of ${choices.join(', ')}`;
  }
  if (range !== undefined) {
    const [min, max = Number.POSITIVE_INFINITY] = range;
    const amount = typeof value === 'string' ? (parseDuration(value) ?? 0) : Number(value);
    if (amount < min) return `must be ${min} or greater`;
    if (amount > max) return `must be ${max} or less`;
  }
  return isStricter?.(String(value)) ? whyRefused(lacks) : undefined;
}

/** As in Go, null in a list or a map is the zero value. */
function textsOf({ separator, item, values }: FlagField, value: Json): readonly string[] {
  if (isList(value)) return value.map((each) => item?.toFlag((each ?? {}) as JsonObject) ?? String(each ?? ''));
  if (!isObject(value)) return [String(value)];
  return Object.entries(value).map(([key, each]) => `${key}${separator}${each ?? (values === 'bool' ? false : '')}`);
}
