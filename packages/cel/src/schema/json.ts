// Upstream: k8s.io/apiserver/pkg/cel/common/valuesunstructured.go, UnstructuredToVal.
import { isInt64, isJsonNumber, parseSchemaDuration } from '@wherry/formats';
import { equal } from '../values/equality.ts';
import { duration, parseTimestamp } from '../values/time.ts';
import { ArrayList, Failure, ListValue, MapValue, type Value } from '../values/value.ts';
import type { Declaration } from './declaration.ts';
import { escapeProperty, isReserved } from './escaping.ts';

type JsonObject = Readonly<Record<string, unknown>>;

/**
 * Converts JSON to a CEL value. The contents of objects and lists are converted lazily, on access.
 *
 * @param declaration without one, values keep their JSON types, and integers become ints
 */
export function fromJson(json: unknown, declaration?: Declaration): Value {
  if (declaration !== undefined) {
    return fromDeclared(json, declaration);
  }
  switch (typeof json) {
    case 'string':
    case 'boolean':
    case 'bigint':
      return json;
    case 'number':
      return isInt64(json) ? BigInt(json) : json;
    case 'object':
      if (json === null) {
        return null;
      }
      return Array.isArray(json) ? new JsonList(json, undefined) : new JsonMap(json as JsonObject, undefined);
    default:
      return null;
  }
}

function fromDeclared(json: unknown, declaration: Declaration): Value {
  const { schema, type } = declaration;
  if (json === null || json === undefined) {
    return schema.nullable === true ? null : new Failure('invalid data, got null for schema with nullable=false');
  }
  switch (type.kind) {
    case 'list':
      return Array.isArray(json) ? listFor(json, declaration) : expected('an array', 'array');
    case 'map':
    case 'object':
      return typeof json === 'object' ? new JsonMap(json as JsonObject, declaration) : expected('a map', 'object');
    case 'double':
      return isJsonNumber(json) ? Number(json) : new Failure(`invalid data, expected float, got ${typeof json}`);
    case 'int':
      return isInt64(json) ? BigInt(json) : new Failure(`invalid data, expected int, got ${typeof json}`);
    case 'bool':
      return typeof json === 'boolean' ? json : new Failure(`invalid data, expected bool, got ${typeof json}`);
    case 'dyn':
      return fromJson(json);
    case 'string':
    case 'bytes':
    case 'timestamp':
    case 'duration':
      return typeof json === 'string'
        ? fromString(json, schema.format)
        : new Failure(`invalid data, expected string, got ${typeof json}`);
    default:
      type.kind satisfies 'uint' | 'null' | 'any' | 'error' | 'type' | 'opaque' | 'parameter';
      throw new Error(`Cannot convert JSON to ${type.kind}: no schema declares that type`);
  }
}

const expected = (description: string, type: string): Failure =>
  new Failure(`invalid data, expected ${description} for the provided schema with type=${type}`);

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

function fromString(text: string, format: string | undefined): Value {
  switch (format) {
    case 'duration': {
      const nanos = parseSchemaDuration(text);
      return nanos === undefined ? new Failure(`Invalid duration ${text}`) : duration(nanos);
    }
    case 'date':
      return parseTimestamp(`${text}T00:00:00Z`) ?? new Failure(`Invalid date formatted string ${text}`);
    case 'date-time':
      return parseTimestamp(text) ?? new Failure(`Invalid date-time formatted string ${text}`);
    case 'byte':
      if (!BASE64.test(text)) {
        return new Failure(`Invalid byte formatted string ${text}`);
      }
      return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
    default:
      return text;
  }
}

function listFor(items: readonly unknown[], declaration: Declaration): ListValue {
  const list = new JsonList(items, declaration);
  const keys = declaration.schema['x-kubernetes-list-map-keys'] ?? [];
  switch (declaration.schema['x-kubernetes-list-type']) {
    case 'set':
      return new KeyedList(list, scalarKey);
    case 'map':
      return new KeyedList(list, (value) =>
        keys
          .map((key) => scalarKey(value instanceof MapValue ? (value.get(escapeProperty(key) ?? key) ?? null) : null))
          .join(),
      );
    default:
      return list;
  }
}

class JsonList extends ListValue {
  readonly #items: readonly unknown[];
  readonly #element: Declaration | undefined;

  constructor(items: readonly unknown[], declaration: Declaration | undefined) {
    super();
    this.#items = items;
    this.#element = declaration?.element;
  }

  override get size(): number {
    return this.#items.length;
  }

  override at(index: number): Value {
    return fromJson(this.#items[index], this.#element);
  }
}

/** A list of type set or map: equality ignores order, and concatenation replaces items with the same key. */
class KeyedList extends ListValue {
  readonly #values: ListValue;
  readonly #keyOf: (value: Value) => string;

  constructor(values: ListValue, keyOf: (value: Value) => string) {
    super();
    this.#values = values;
    this.#keyOf = keyOf;
  }

  override get size(): number {
    return this.#values.size;
  }

  override at(index: number): Value {
    return this.#values.at(index);
  }

  override equals(other: ListValue): boolean {
    if (other.size !== this.size) {
      return false;
    }
    const byKey = new Map([...this].map((value) => [this.#keyOf(value), value]));
    for (const value of other) {
      const match = byKey.get(this.#keyOf(value));
      if (match === undefined || !equal(match, value)) {
        return false;
      }
    }
    return true;
  }

  override concat(other: ListValue): ListValue {
    const values = [...this];
    const indexes = new Map(values.map((value, index) => [this.#keyOf(value), index]));
    for (const value of other) {
      const key = this.#keyOf(value);
      const index = indexes.get(key);
      if (index === undefined) {
        indexes.set(key, values.push(value) - 1);
      } else {
        values[index] = value;
      }
    }
    return new KeyedList(new ArrayList(values), this.#keyOf);
  }
}

/** Set elements and list map keys are scalars. */
const scalarKey = (value: Value): string => `${typeof value}:${String(value)}`;

class JsonMap extends MapValue {
  readonly #object: JsonObject;
  readonly #declaration: Declaration | undefined;

  constructor(object: JsonObject, declaration: Declaration | undefined) {
    super();
    this.#object = object;
    this.#declaration = declaration;
  }

  override get size(): number {
    return this.#properties().length;
  }

  /** A field that is null counts as absent; an entry of a map does not. */
  #isAbsent(property: string): boolean {
    return this.#object[property] === null && this.#declaration?.type.kind === 'object';
  }

  #properties(): readonly string[] {
    const all = Object.keys(this.#object);
    return this.#declaration === undefined ? all : all.filter((property) => !this.#isAbsent(property));
  }

  override get(key: Value): Value | undefined {
    if (typeof key !== 'string') {
      return undefined;
    }
    const field = this.#declaration?.fields.get(isReserved(key) ? `__${key}__` : key);
    const property = field?.property ?? key;
    if (!Object.hasOwn(this.#object, property) || this.#isAbsent(property)) {
      return undefined;
    }
    const json = this.#object[property];
    return json === undefined ? undefined : fromJson(json, field?.declaration ?? this.#declaration?.element);
  }

  override *keys(): Iterable<Value> {
    const fields = this.#declaration?.fields;
    for (const property of this.#properties()) {
      yield fields?.size ? (escapeProperty(property) ?? property) : property;
    }
  }

  override get typeName(): string | undefined {
    const type = this.#declaration?.type;
    return type?.kind === 'object' ? type.name : undefined;
  }
}
