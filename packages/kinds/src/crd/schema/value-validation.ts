// Validates a value against its OpenAPI schema, with upstream's messages, paths and order.
// Upstream: k8s.io/kube-openapi/pkg/validation/validate/schema.go;
// k8s.io/apiextensions-apiserver/pkg/apiserver/validation/ratcheting.go.
import {
  type FieldError,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  tooLong,
  tooMany,
  typeInvalid,
} from '@wherry/api';
import { cachedPattern, SEARCH_STEPS_MAX } from '@wherry/cel';
import { isInt64, isJsonNumber, type Json, type JsonObject, jsonEqual } from '@wherry/formats';
import { formatValidator, recognizedFormat } from './formats.ts';
import { isUnchanged, oldField, oldItems } from './ratcheting.ts';
import type { StructuralSchema } from './structural.ts';

/** Validation stops after this many errors. */
const ERRORS_MAX = 100;
/** The work limit for one object. A step is one value against one schema, or ten entries of an enum. */
const STEPS_MAX = 4_000_000;
/** Pattern steps are a worst case that a search rarely reaches, so they are discounted. */
const SEARCH_STEPS_PER_STEP = 100;

class TooCostly extends Error {}

/**
 * The errors for one schema, and how many checks passed. If all alternatives fail, the one with the most is reported.
 */
interface Result {
  readonly errors: FieldError[];
  matches: number;
}

/**
 * @param base the path of `value`; '' for a whole object
 * @param old the value before the update, for ratcheting: an invalid part that has not changed is accepted
 */
export function validateValue(
  errors: FieldError[],
  structure: StructuralSchema,
  value: Json,
  base = '',
  old?: Json,
): void {
  let result: Result = { errors: [], matches: 0 };
  try {
    new ValueValidator(base).validate(structure, value, result);
    // Ratcheting needs comparisons, so it is a second pass that only invalid objects pay for.
    if (result.errors.length > 0 && old !== undefined) {
      result = { errors: [], matches: 0 };
      new ValueValidator(base).validate(structure, value, result, old);
    }
    errors.push(...result.errors);
  } catch (error) {
    if (!(error instanceof TooCostly)) {
      throw error;
    }
    errors.push(forbiddenField(error.message, 'too costly to validate: too many or too long values for its schema'));
  }
}

class ValueValidator {
  readonly #base: string;
  readonly #steps: (string | number)[] = [];
  #cost = 0;

  constructor(base: string) {
    this.#base = base;
  }

  validate(structure: StructuralSchema, value: Json, result: Result, old?: Json): void {
    const { schema } = structure;
    const errorsBefore = result.errors.length;
    if (errorsBefore >= ERRORS_MAX) {
      return;
    }
    this.#charge(1 + ((schema.enum?.length ?? 0) + (schema.required?.length ?? 0)) / 10);
    this.#validateType(structure, value, result);
    if (value !== null) {
      if (structure.junctors !== undefined) {
        this.#validateJunctors(structure, value, result);
      }
      if (typeof value === 'string') {
        this.#validateString(structure, value, result);
      } else if (isJsonNumber(value)) {
        this.#validateNumber(structure, value, result);
      } else if (Array.isArray(value)) {
        this.#validateList(structure, value, result, old);
      }
    }
    if (schema.enum !== undefined && schema.enum.length > 0) {
      this.#validateEnum(schema.enum as readonly Json[], value, result);
    }
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      this.#validateObject(structure, value as JsonObject, result, old);
    }
    const isRatcheted = result.errors.length > errorsBefore && isUnchanged(schema, value, old);
    if (isRatcheted) {
      result.errors.length = errorsBefore;
    }
    result.matches += 2;
  }

  #charge(steps: number): void {
    this.#cost += steps;
    if (this.#cost > STEPS_MAX) {
      throw new TooCostly(this.#path || '<nil>');
    }
  }

  #matchesPattern(source: string, text: string): boolean {
    const pattern = cachedPattern(source);
    const steps = pattern.size * text.length;
    this.#charge(steps > SEARCH_STEPS_MAX ? Number.POSITIVE_INFINITY : steps / SEARCH_STEPS_PER_STEP);
    return pattern.programFor(text).test(text);
  }

  #add({ errors }: Result, error: FieldError): void {
    // An error costs far more than a valid value, even if a matching alternative discards it later.
    this.#charge(10 + error.message.length / 100);
    if (errors.length >= ERRORS_MAX) {
      return;
    }
    const isDuplicate = errors.some(({ field, message }) => field === error.field && message === error.message);
    if (!isDuplicate) {
      errors.push(error);
    }
  }

  /** The current path, from the root of the object. */
  get #path(): string {
    const relativePath = this.#relativePath;
    return this.#base === '' || relativePath === '' || relativePath.startsWith('[')
      ? this.#base + relativePath
      : `${this.#base}.${relativePath}`;
  }

  /** The current path, from the validated value. Upstream's messages quote this one. */
  get #relativePath(): string {
    let text = '';
    for (const step of this.#steps) {
      text += typeof step === 'number' ? `[${step}]` : text === '' ? step : `.${step}`;
    }
    return text;
  }

  #invalid(result: Result, value: unknown, text: string): void {
    this.#add(result, invalidValue(this.#path, value, `${this.#relativePath} in body ${text}`));
  }

  #wrongType(result: Result, type: string, value: string): void {
    const text = `${this.#relativePath} in body must be of type ${type}: ${JSON.stringify(value)}`;
    this.#add(result, typeInvalid(this.#path, value, text));
  }

  /** An error of allOf, anyOf, oneOf or not. Upstream reports these at the base path. */
  #junctorError(result: Result, text: string): void {
    this.#add(result, invalidValue(this.#base || '<nil>', '', `"${this.#relativePath}" ${text}`));
  }

  #validateType({ schema, isNullable, types }: StructuralSchema, value: Json, result: Result): void {
    if (types.length === 0) {
      return;
    }
    const type = typeOf(value);
    const format = recognizedFormat(schema);
    const hasType =
      types.includes(type) ||
      (type === 'integer' && types.includes('number')) ||
      (type === 'null' && isNullable) ||
      // As upstream, a schema with a string format does not reject an array.
      (format !== undefined && !isNumeric(types) && type === 'array');
    if (hasType) {
      result.matches += 1;
      return;
    }
    // With a format, upstream's message names the format instead of the type.
    if (format !== undefined && type !== 'string' && type !== 'array' && type !== 'null') {
      this.#wrongType(result, format, numberFormats[type] ?? '');
    } else {
      this.#wrongType(result, types.join(','), type);
    }
  }

  #validateString({ schema }: StructuralSchema, value: string, result: Result): void {
    const { maxLength, minLength, format, pattern } = schema;
    if (maxLength !== undefined && lengthExceeds(value, Number(maxLength))) {
      this.#add(result, tooLong(this.#path, Number(maxLength)));
    } else if (minLength !== undefined && minLength > 0 && !lengthExceeds(value, Number(minLength) - 1)) {
      this.#invalid(result, value, `should be at least ${minLength} chars long`);
    } else if (pattern !== undefined && !this.#matchesPattern(pattern, value)) {
      this.#invalid(result, value, `should match '${pattern}'`);
    }
    if (format === undefined || formatValidator(format)?.(value) !== false) {
      return;
    }
    this.#wrongType(result, format, value);
  }

  /** A value, or a bound of the schema, must fit the type and format. */
  #validateRange(
    schema: StructuralSchema['schema'],
    value: number | bigint | undefined,
    role: string,
    result: Result,
  ): void {
    const format = recognizedFormat(schema);
    if (value === undefined || fitsFormat(value, schema.type === 'integer' ? (format ?? 'int64') : format)) {
      return;
    }
    const kind = `${schema.type} ${format === undefined ? '(default format)' : `with format ${format}`}`;
    const text = `${role} value must be of type ${kind} in ${this.#relativePath}`;
    this.#add(result, invalidValue(this.#base || '<nil>', '', text));
  }

  #validateNumber({ schema }: StructuralSchema, value: number | bigint, result: Result): void {
    const { exclusiveMaximum, exclusiveMinimum } = schema;
    // The bounds are float64 upstream, however many digits their JSON has.
    const multipleOf = schema.multipleOf && Number(schema.multipleOf);
    const minimum = schema.minimum && Number(schema.minimum);
    const maximum = schema.maximum && Number(schema.maximum);
    const numbers = {
      Checked: value,
      MultipleOf: multipleOf,
      'Minimum boundary': minimum,
      'Maximum boundary': maximum,
    };
    if (schema.type === 'integer' || schema.format === 'float') {
      for (const [role, number] of Object.entries(numbers)) {
        this.#validateRange(schema, number, role, result);
      }
    }
    if (multipleOf !== undefined && !isMultiple(value, multipleOf)) {
      this.#invalid(result, value, `should be a multiple of ${multipleOf}`);
    }
    if (minimum !== undefined && (exclusiveMinimum === true ? value <= minimum : value < minimum)) {
      this.#invalid(
        result,
        value,
        `should be greater than ${exclusiveMinimum === true ? '' : 'or equal to '}${minimum}`,
      );
    }
    if (maximum !== undefined && (exclusiveMaximum === true ? value >= maximum : value > maximum)) {
      this.#invalid(result, value, `should be less than ${exclusiveMaximum === true ? '' : 'or equal to '}${maximum}`);
    }
    result.matches += 1;
  }

  #validateList({ schema, items }: StructuralSchema, value: readonly Json[], result: Result, old?: Json): void {
    const { minItems, maxItems } = schema;
    if (items !== undefined) {
      const before = old === undefined ? undefined : oldItems(schema, old);
      for (let position = 0; position < value.length; position += 1) {
        this.#steps.push(position);
        const item = value[position] as Json;
        this.validate(items, item, result, before?.(item));
        this.#steps.pop();
      }
    }
    const size = value.length;
    if (minItems !== undefined && size < minItems) {
      this.#invalid(result, size, `should have at least ${minItems} items`);
    }
    if (maxItems !== undefined && size > maxItems) {
      this.#add(result, tooMany(this.#path, size, Number(maxItems)));
    }
    result.matches += 1;
  }

  #validateEnum(choices: readonly Json[], value: Json, result: Result): void {
    if (choices.some((choice) => choice !== null && jsonEqual(choice, value))) {
      return;
    }
    const texts = choices.map((choice) => (typeof choice === 'string' ? choice : JSON.stringify(choice)));
    this.#add(result, notSupported(this.#path, value, texts));
  }

  #validateObject(
    { schema, properties, values }: StructuralSchema,
    value: JsonObject,
    result: Result,
    old?: Json,
  ): void {
    const { minProperties, maxProperties, required: requiredNames } = schema;
    if (minProperties !== undefined || maxProperties !== undefined) {
      const size = Object.keys(value).length;
      if (minProperties !== undefined && size < minProperties) {
        this.#invalid(result, size, `should have at least ${minProperties} properties`);
      }
      if (maxProperties !== undefined && size > maxProperties) {
        this.#add(result, tooMany(this.#path, size, Number(maxProperties)));
      }
    }
    for (const name in value) {
      const child = properties.get(name) ?? values;
      if (child === undefined) {
        continue;
      }
      if (child === values && schema.additionalProperties === false) {
        const text = `${this.#relativePath}.${name} in body is a forbidden property`;
        this.#add(result, invalidValue(this.#path || '<nil>', name, text));
        continue;
      }
      this.#steps.push(name);
      this.validate(child, value[name] as Json, result, oldField(old, name));
      this.#steps.pop();
    }
    for (const name of requiredNames ?? []) {
      if (Object.hasOwn(value, name)) {
        continue;
      }
      this.#steps.push(name);
      this.#add(result, required(this.#path));
      this.#steps.pop();
    }
  }

  #validateJunctors({ junctors }: StructuralSchema, value: Json, result: Result): void {
    const { anyOf, oneOf, allOf, not } = junctors ?? noJunctors;
    if (anyOf.length > 0) {
      const results = anyOf.map((each) => this.#resultFor(each, value));
      const valid = results.find(isValid);
      if (valid === undefined) {
        this.#junctorError(result, 'must validate at least one schema (anyOf)');
      }
      this.#merge(result, valid ?? best(results));
    }
    if (oneOf.length > 0) {
      const results = oneOf.map((each) => this.#resultFor(each, value));
      const valid = results.filter(isValid);
      if (valid.length === 1) {
        this.#merge(result, valid[0]);
      } else {
        const found = valid.length === 0 ? 'Found none valid' : `Found ${valid.length} valid alternatives`;
        this.#junctorError(result, `must validate one and only one schema (oneOf). ${found}`);
        if (valid.length === 0) {
          this.#merge(result, best(results));
        }
      }
    }
    if (allOf.length > 0) {
      const results = allOf.map((each) => this.#resultFor(each, value));
      for (const each of results) {
        this.#merge(result, each);
      }
      const valid = results.filter(isValid).length;
      if (valid < allOf.length) {
        this.#junctorError(result, `must validate all the schemas (allOf)${valid === 0 ? '. None validated' : ''}`);
      }
    }
    if (not !== undefined && isValid(this.#resultFor(not, value))) {
      this.#junctorError(result, 'must not validate the schema (not)');
    }
  }

  #resultFor(structure: StructuralSchema, value: Json): Result {
    this.#charge(3);
    const result: Result = { errors: [], matches: 0 };
    this.validate(structure, value, result);
    return result;
  }

  #merge(result: Result, other: Result | undefined): void {
    for (const fieldError of other?.errors ?? []) {
      this.#add(result, fieldError);
    }
    result.matches += other?.matches ?? 0;
  }
}

/** The names of the number types in upstream's messages. */
const numberFormats: Readonly<Record<string, string>> = { integer: 'int64', number: 'float64' };
const noJunctors = { anyOf: [], oneOf: [], allOf: [], not: undefined };

function fitsFormat(value: number | bigint, format: string | undefined): boolean {
  if (format === 'int32') {
    return value === (Number(value) | 0);
  }
  if (format === 'int64') {
    return isInt64(value);
  }
  return format !== 'float' || Number.isFinite(Math.fround(Number(value)));
}

function isValid({ errors }: Result): boolean {
  return errors.length === 0;
}

function best(results: readonly Result[]): Result | undefined {
  let found: Result | undefined;
  for (const each of results) {
    if (found === undefined || each.matches > found.matches) {
      found = each;
    }
  }
  return found;
}

function typeOf(value: Json): string {
  if (value === null) {
    return 'null';
  }
  if (Array.isArray(value)) {
    return 'array';
  }
  return isJsonNumber(value) ? (isInt64(value) ? 'integer' : 'number') : typeof value;
}

function isNumeric(types: readonly string[]): boolean {
  return types.includes('integer') || types.includes('number');
}

/** Counts code points, not UTF-16 units. */
function lengthExceeds(text: string, lengthMax: number): boolean {
  if (text.length <= lengthMax) {
    return false;
  }
  let length = 0;
  for (const _character of text) {
    length += 1;
    if (length > lengthMax) {
      return true;
    }
  }
  return false;
}

function isMultiple(value: number | bigint, factor: number): boolean {
  if (isInt64(value) && isInt64(factor) && factor > 0) {
    return BigInt(value) % BigInt(factor) === 0n;
  }
  const quotient = factor < 1 ? (1 / factor) * Number(value) : Number(value) / factor;
  return Math.abs(quotient - Math.round(quotient)) <= 1e-9 * Math.max(1, Math.abs(quotient));
}
