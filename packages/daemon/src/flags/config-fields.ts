// Turns the fields of a configuration file into the texts of flags.
import {
  applyMergePatch,
  decodeStruct,
  isList,
  isObject,
  type Json,
  type JsonObject,
  jsonEqual,
  ownValue,
  parseDuration,
  type Shape,
} from '@wherry/formats';
import { type ConfigFormat, type FixedField, type FlagField, nested } from './config-format.ts';
import { whyRefused } from './fixed-flags.ts';
import type { FlagSpec } from './flags.ts';

export interface FieldText {
  readonly path: string;
  readonly field: FlagField;
  /** The field acts as if its flag had been given once with each of these texts. */
  readonly texts: readonly string[];
}

export interface ReadFields {
  readonly set: readonly FieldText[];
  /** The paths of all known fields that have a value. */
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
    if (field === undefined) {
      for (const [key, inner] of Object.entries(value as JsonObject)) {
        visit(`${path}.${key}`, inner);
      }
      return;
    }
    paths.push(path);
    const shape = shapeOf(field, spec);
    const isDuration = shape === 'validDuration' || shape === 'nullableDuration';
    const isZero = value === '' || value === 0 || (isDuration && parseDuration(String(value)) === 0);
    if (isZero && !field.keepsZero) {
      return;
    }
    if ('always' in field) {
      if (isAsAlways(field, isDuration, value)) {
        return;
      }
      const problem = fixedProblem(field, value);
      const reason = field.always === null ? 'it is not supported' : `it is always ${JSON.stringify(field.always)}`;
      if (problem === undefined) {
        warnings.push(`field "${path}" has no effect: ${reason}`);
      } else {
        problems.push(`invalid configuration: ${path} ${JSON.stringify(value)} ${problem}`);
      }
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
  for (const [key, value] of Object.entries(decode(format, spec, file, warnings))) {
    visit(key, value);
  }
  return { set, paths, warnings, problems };
}

/** Adds a warning for each unknown field. */
function decode({ fields, kind }: ConfigFormat, spec: FlagSpec, file: JsonObject, warnings: string[]): JsonObject {
  let shape: Json = {};
  for (const [path, field] of Object.entries(fields)) {
    shape = applyMergePatch(shape, nested(path.split('.'), shapeOf(field, spec)));
  }
  const onUnknownField = (path: string, key: string): void => {
    // A key with a dot is no path, although it looks like one.
    const shown = key.includes('.') ? `${path.slice(0, -key.length)}['${key}']` : path;
    warnings.push(`field "${shown}" has no effect: it is unknown or not supported`);
  };
  const { apiVersion: _version, kind: _kind, ...content } = file;
  return decodeStruct(content, shape as Record<string, 'any'>, { onUnknownField, structName: kind }) as JsonObject;
}

function shapeOf(field: FlagField | FixedField, spec: FlagSpec): Shape {
  if (field.shape !== undefined) {
    return field.shape;
  }
  if ('always' in field) {
    if (typeof field.always === 'boolean') {
      return 'boolean';
    }
    return typeof field.always === 'number' ? 'int32' : 'string';
  }
  if (field.isFloat) {
    return 'float';
  }
  const kind = field.isJoined ? 'string' : (spec[field.flag]?.kind ?? 'string');
  if (kind === 'integer') {
    return 'int32';
  }
  if (kind === 'duration') {
    return 'validDuration';
  }
  if (kind !== 'list') {
    return kind;
  }
  return field.separator === undefined ? ['string'] : { '*': field.values === 'bool' ? 'boolean' : 'string' };
}

function isAsAlways({ always }: FixedField, isDuration: boolean, value: Json): boolean {
  if (isDuration) {
    return parseDuration(String(value)) === parseDuration(String(always));
  }
  if (always === null) {
    return typeof value === 'object' && Object.keys(value ?? {}).length === 0;
  }
  return jsonEqual(value, always);
}

function fixedProblem({ choices, range, isStricter, lacks }: FixedField, value: Json): string | undefined {
  if (choices !== undefined && ![value].flat().every((item) => choices.includes(String(item)))) {
    return `must be one of ${choices.join(', ')}`;
  }
  if (range !== undefined) {
    const [min, max = Number.POSITIVE_INFINITY] = range;
    const amount = typeof value === 'string' ? (parseDuration(value) ?? 0) : Number(value);
    if (amount < min) {
      return `must be ${min} or greater`;
    }
    if (amount > max) {
      return `must be ${max} or less`;
    }
  }
  return isStricter?.(String(value)) ? whyRefused(lacks) : undefined;
}

function textsOf({ separator, item }: FlagField, value: Json): readonly string[] {
  if (isList(value)) {
    return value.map((each) => item?.toFlag(each as JsonObject) ?? String(each));
  }
  if (!isObject(value)) {
    return [String(value)];
  }
  return Object.entries(value).map(([key, each]) => `${key}${separator}${each}`);
}
