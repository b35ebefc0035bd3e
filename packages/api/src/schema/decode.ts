// Decodes parsed JSON into an object of a kind, with the result of a round trip through upstream's Go structs.

import { hasInfinity, isInt64, isJsonNumber, isObject, parseJson } from '@wherry/formats';
import { canonicalQuantity, QuantityFormatError } from '../quantity/quantity.ts';
import { conversionErrorText } from './conversion-error.ts';
import { emptyValue, goType, jsonKind } from './go-values.ts';
import type { Field, ObjectNode, SchemaNode } from './nodes.ts';
import { noteSentEmpty } from './sent-empty.ts';
import { canonicalTime, TimeFormatError } from './time.ts';

/** Whether unknown fields are ignored, warned about or an error. They are always dropped. */
export type FieldValidation = 'Ignore' | 'Warn' | 'Strict';

export interface Decoded {
  /** The input, mutated in place. Only objects that lose fields are copied. */
  readonly object: Readonly<Record<string, unknown>>;
  /** The problems in input order, such as `unknown field "spec.foo"`. The list is empty with `Ignore`. */
  readonly strictProblems: readonly string[];
  /** Go's message for the first value of a wrong type. If it is set, `object` must not be used. */
  readonly error?: string;
  /** The same error as upstream's converter words it, where that differs. It reads the result of a strategic merge patch. */
  readonly conversionError?: string | undefined;
}

export const INFINITY_PROBLEM = 'json: cannot unmarshal number Infinity into Go value of type float64';

const STRICT_PROBLEMS_MAX = 100;

/**
 * Checks the type of every value; drops unknown fields, nulls and empty `omitempty` fields; canonicalizes quantities
 * and times; and adds zero values for fields that upstream always writes. `value` is mutated, so it must be fresh from
 * `parseJson` or a copy.
 * @param options with `notesEmpty`, `wasSent` tells the empty lists and maps of the input from absent ones
 */
export function decodeObject(
  node: ObjectNode,
  value: unknown,
  options: { readonly fieldValidation: FieldValidation; readonly notesEmpty?: boolean },
): Decoded {
  const decoder = new Decoder(options.fieldValidation !== 'Ignore', options.notesEmpty);
  const object = decoder.decode(node, value) as Readonly<Record<string, unknown>>;
  const { strictProblems, error, conversionError } = decoder;
  return error === undefined ? { object, strictProblems } : { object, strictProblems, error, conversionError };
}

/**
 * Whether a value can be used without `decodeObject`: its fields are known and of the right types, and no required one
 * is missing. It changes nothing.
 */
export function fitsSchema(node: SchemaNode, value: unknown): boolean {
  if (node.type === 'any' || needsNoDecoding(node.type, value)) {
    return true;
  }
  if (value === null) {
    return node.type === 'time' || node.type === 'microTime';
  }
  if (node.type === 'object') {
    return isObject(value) && fieldsFit(node, value);
  }
  if (node.type === 'array') {
    return Array.isArray(value) && value.every((item) => fitsSchema(node.items, item));
  }
  if (node.type === 'map') {
    return isObject(value) && Object.values(value).every((each) => fitsSchema(node.values, each));
  }
  const decoder = new Decoder(false);
  return typeof decoder.decode(node, value) === typeof value && decoder.error === undefined;
}

function fieldsFit({ fields, alwaysWritten }: ObjectNode, value: JsonObject): boolean {
  for (const key in value) {
    const field = fields.get(key);
    if (field === undefined || !fitsSchema(field.node, value[key])) {
      return false;
    }
  }
  return alwaysWritten.every(({ name, required }) => !required || value[name] !== undefined);
}

/** The API server's error message for a body with unknown or duplicate fields. */
export function strictDecodingText(problems: readonly string[]): string {
  return `strict decoding error: ${problems.join(', ')}`;
}

type JsonObject = Record<string, unknown>;

/** A field, a list index or a map key. Go's type errors include only the field names. */
type Step = Pick<Field, 'name' | 'embeddedIn'> | number | { readonly key: string };

class Decoder {
  readonly strictProblems: string[] = [];
  error: string | undefined;
  conversionError: string | undefined;
  readonly #reportUnknown: boolean;
  readonly #notesEmpty: boolean;
  /** The path from the root to the current value. */
  readonly #path: Step[] = [];
  #struct = '';

  constructor(reportUnknown: boolean, notesEmpty = false) {
    this.#reportUnknown = reportUnknown;
    this.#notesEmpty = notesEmpty;
  }

  decode(node: SchemaNode, value: unknown): unknown {
    switch (node.type) {
      case 'string':
        return typeof value === 'string' ? value : this.#wrongType(node, value);
      case 'object':
        return isObject(value) ? this.#object(node, value) : this.#wrongType(node, value);
      case 'array':
        return Array.isArray(value) ? this.#array(node.items, value) : this.#wrongType(node, value);
      case 'map':
        return isObject(value) ? this.#map(node.values, value) : this.#wrongType(node, value);
      case 'boolean':
        return typeof value === 'boolean' ? value : this.#wrongType(node, value);
      case 'integer':
        return isInteger(value, node.format) ? value : this.#wrongType(node, value);
      case 'number':
        if (hasInfinity(value)) {
          return this.#fail(INFINITY_PROBLEM);
        }
        return isJsonNumber(value) ? asFloat64(value) : this.#wrongType(node, value);
      case 'any':
        return hasInfinity(value) ? this.#fail(INFINITY_PROBLEM) : value;
      case 'intOrString':
      case 'quantity':
      case 'time':
      case 'microTime':
      case 'bytes':
        return this.#special(node.type, value);
    }
  }

  #object(node: ObjectNode, value: JsonObject): JsonObject {
    const { fields } = node;
    const outer = this.#struct;
    this.#struct = node.definition;
    let dropped: Set<string> | undefined;
    let empty: readonly string[] | undefined;
    for (const key in value) {
      const field = fields.get(key);
      const input = value[key];
      if (field === undefined) {
        this.#unknown(key);
        dropped = (dropped ?? new Set()).add(key);
      } else if (input === null) {
        dropped = (dropped ?? new Set()).add(key);
      } else if (needsNoDecoding(field.node.type, input)) {
        if (field.omitsZero && (input === '' || input === false)) {
          dropped = (dropped ?? new Set()).add(key);
        }
      } else {
        this.#path.push(field);
        const decoded = this.decode(field.node, input);
        if (decoded !== input) {
          value[key] = decoded;
        }
        this.#path.pop();
        const isEmptyBytes = field.node.type === 'bytes' && decoded === '';
        if (isEmptyBytes || isEmptyCollection(field, decoded)) {
          empty = [...(empty ?? []), key];
        }
        if (isOmitted(field, decoded)) {
          dropped = (dropped ?? new Set()).add(key);
        }
      }
    }
    this.#struct = outer;
    const kept = dropped === undefined ? value : without(value, dropped);
    for (const field of node.alwaysWritten) {
      if (kept[field.name] === undefined) {
        kept[field.name] = emptyValue(field.node);
        if (field.node.type === 'quantity') {
          empty = [...(empty ?? []), field.name];
        }
      }
    }
    if (this.#notesEmpty) {
      noteSentEmpty(kept, empty);
    }
    return kept;
  }

  #array(items: SchemaNode, value: unknown[]): unknown[] {
    for (let position = 0; position < value.length; position += 1) {
      const input = value[position];
      if (input === null) {
        value[position] = emptyValue(items);
        continue;
      }
      this.#path.push(position);
      const decoded = this.decode(items, input);
      if (decoded !== input) {
        value[position] = decoded;
      }
      this.#path.pop();
    }
    return value;
  }

  #map(values: SchemaNode, value: JsonObject): JsonObject {
    if (this.#notesEmpty && values.type === 'bytes') {
      const nullKeys = Object.keys(value).filter((key) => value[key] === null);
      noteSentEmpty(value, nullKeys.length === 0 ? undefined : nullKeys);
    }
    for (const key in value) {
      const input = value[key];
      if (input === null) {
        value[key] = emptyValue(values);
        continue;
      }
      if (values.type === 'string' && typeof input === 'string') {
        continue;
      }
      this.#path.push({ key });
      const decoded = this.decode(values, input);
      if (decoded !== input) {
        value[key] = decoded;
      }
      this.#path.pop();
    }
    return value;
  }

  #special(type: 'intOrString' | 'quantity' | 'time' | 'microTime' | 'bytes', value: unknown): unknown {
    switch (type) {
      case 'intOrString':
        if (typeof value === 'string' || isInteger(value, 'int32')) {
          return value;
        }
        return this.#mismatch({ type: 'integer', format: 'int32' }, value);
      case 'bytes':
        // Go also reads bytes from a list of numbers.
        if (Array.isArray(value) && value.every(isByte)) {
          return Buffer.from(value).toString('base64');
        }
        return typeof value === 'string' ? this.#bytes(value) : this.#mismatch({ type }, value);
      case 'quantity':
        return this.#parsed(() => canonicalQuantity(quantityText(value)));
      case 'time':
      case 'microTime':
        if (typeof value !== 'string') {
          return this.#mismatch({ type: 'string' }, value);
        }
        return this.#parsed(() => canonicalTime(value, type));
    }
  }

  #parsed(parse: () => string): unknown {
    try {
      return parse();
    } catch (cause) {
      if (cause instanceof QuantityFormatError || cause instanceof TimeFormatError) {
        return this.#fail(cause.message);
      }
      throw cause;
    }
  }

  #bytes(text: string): unknown {
    const joined = /[\r\n]/.test(text) ? text.replace(/[\r\n]/g, '') : text;
    const problem = /[^A-Za-z0-9+/]/.exec(joined.replace(/={0,2}$/, ''));
    if (problem === null && joined.length % 4 === 0) {
      return joined;
    }
    return this.#fail(`illegal base64 data at input byte ${problem?.index ?? joined.length - (joined.length % 4)}`);
  }

  #unknown(key: string): void {
    if (!this.#reportUnknown || this.strictProblems.length >= STRICT_PROBLEMS_MAX) {
      return;
    }
    this.#path.push({ name: key });
    this.strictProblems.push(`unknown field "${pathText(this.#path)}"`);
    this.#path.pop();
  }

  #wrongType(node: SchemaNode, value: unknown): unknown {
    if (this.error === undefined) {
      this.conversionError = conversionErrorText(node, value);
    }
    return this.#mismatch(node, value);
  }

  #mismatch(node: SchemaNode, value: unknown): unknown {
    const names = this.#path
      .filter(isField)
      .flatMap(({ name, embeddedIn }) => (embeddedIn ? [embeddedIn, name] : name));
    const type = goType(node);
    const struct = this.#struct.slice(this.#struct.lastIndexOf('.') + 1);
    const place = names.length === 0 ? 'Go value' : `Go struct field ${struct}.${names.join('.')}`;
    const kind = node.type === 'integer' && isJsonNumber(value) ? `number ${value}` : jsonKind(value);
    return this.#fail(`json: cannot unmarshal ${kind} into ${place} of type ${type}`);
  }

  #fail(text: string): undefined {
    this.error ??= text;
    return undefined;
  }
}

function isField(step: Step): step is Pick<Field, 'name' | 'embeddedIn'> {
  return typeof step === 'object' && 'name' in step;
}

/** The fast path: most fields hold a string or a boolean, which needs no decoding. */
function needsNoDecoding(type: SchemaNode['type'], value: unknown): boolean {
  return (type === 'string' && typeof value === 'string') || (type === 'boolean' && typeof value === 'boolean');
}

/** Upstream trims the JSON text, in which any white space but a blank is an escape sequence. */
function quantityText(value: unknown): string {
  if (typeof value !== 'string') {
    return JSON.stringify(value);
  }
  return /[\t-\r]/.test(value) ? value : value.trim();
}

function isByte(value: unknown): boolean {
  return value === null || (typeof value === 'number' && value === (value & 0xff));
}

function isInteger(value: unknown, format: 'int32' | 'int64'): boolean {
  return format === 'int64' ? isInt64(value) : typeof value === 'number' && value === (value | 0);
}

/** Rounds to a float64, in the representation that `parseJson` gives when the value is read back. */
function asFloat64(value: number | bigint): unknown {
  return parseJson(JSON.stringify(Number(value)));
}

function isOmitted(field: Field, value: unknown): boolean {
  return (field.omitsZero && (value === 0 || value === '')) || (!field.required && isEmptyCollection(field, value));
}

function isEmptyCollection(field: Field, value: unknown): boolean {
  if (field.node.type === 'array') {
    return Array.isArray(value) && value.length === 0;
  }
  if (field.node.type !== 'map' || !isObject(value)) {
    return false;
  }
  for (const _key in value) {
    return false;
  }
  return true;
}

function without(value: JsonObject, dropped: ReadonlySet<string>): JsonObject {
  const kept: JsonObject = {};
  for (const key in value) {
    if (!dropped.has(key)) {
      kept[key] = value[key];
    }
  }
  return kept;
}

function pathText(path: readonly Step[]): string {
  let text = '';
  for (const step of path) {
    if (typeof step === 'number') {
      text += `[${step}]`;
    } else {
      text += `${text === '' ? '' : '.'}${isField(step) ? step.name : step.key}`;
    }
  }
  return text;
}
