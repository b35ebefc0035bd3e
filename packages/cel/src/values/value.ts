import { DURATION, parametersOf, TIMESTAMP, type Type } from '../types/type.ts';

/**
 * A CEL value. An int is a bigint, a double a number. An error (`Failure`) is a value too, because `false && error` is
 * false.
 */
export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | Uint8Array
  | Uint
  | Timestamp
  | Duration
  | ListValue
  | MapValue
  | TypeValue
  | Optional
  | OpaqueValue
  | Failure;

export const isInt = (value: bigint): boolean => BigInt.asIntN(64, value) === value;
export const isUint = (value: bigint): boolean => BigInt.asUintN(64, value) === value;

export class Failure {
  readonly message: string;

  constructor(message: string) {
    this.message = message;
  }
}

export const NO_OVERLOAD = new Failure('no such overload');

export class Uint {
  readonly value: bigint;

  constructor(value: bigint) {
    this.value = value;
  }
}

/** An instant, in nanoseconds since the Unix epoch. */
export class Timestamp {
  readonly nanos: bigint;
  /** The UTC offset that it was parsed with. It only affects formatting. */
  readonly offsetMinutes: number;
  readonly type = TIMESTAMP;

  constructor(nanos: bigint, offsetMinutes = 0) {
    this.nanos = nanos;
    this.offsetMinutes = offsetMinutes;
  }
}

export class Duration {
  readonly nanos: bigint;
  readonly type = DURATION;

  constructor(nanos: bigint) {
    this.nanos = nanos;
  }
}

/** The result of `type(x)`. */
export class TypeValue {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

export class Optional {
  static readonly none = new Optional(undefined);
  readonly value: Value | undefined;

  constructor(value: Value | undefined) {
    this.value = value;
  }
}

/** A value that only library functions can inspect: a URL, quantity, IP address or authorizer. */
export abstract class OpaqueValue {
  abstract readonly type: Type;

  equals(other: OpaqueValue): boolean {
    return other === this;
  }

  /** The size for `size()` and for costs. */
  get size(): number {
    return 1;
  }
}

/** A list may convert its elements on access, so that an expression pays only for those it reads. */
export abstract class ListValue implements Iterable<Value> {
  abstract readonly size: number;
  abstract at(index: number): Value;

  /** Overrides element-wise equality, for lists of type set or map. */
  equals?(other: ListValue): boolean;

  /** Overrides concatenation (`+`), for lists of type set or map. */
  concat?(other: ListValue): ListValue;

  *[Symbol.iterator](): Iterator<Value> {
    for (let index = 0; index < this.size; index += 1) {
      yield this.at(index);
    }
  }
}

export class ArrayList extends ListValue {
  readonly elements: readonly Value[];

  constructor(elements: readonly Value[]) {
    super();
    this.elements = elements;
  }

  override get size(): number {
    return this.elements.length;
  }

  override at(index: number): Value {
    return this.elements[index] as Value;
  }
}

export abstract class MapValue {
  abstract readonly size: number;
  abstract get(key: Value): Value | undefined;
  abstract keys(): Iterable<Value>;

  /** The type name, if this is an object and not a map. */
  get typeName(): string | undefined {
    return undefined;
  }
}

/** A map that an expression constructs. */
export class EntryMap extends MapValue {
  readonly #entries = new Map<unknown, { readonly key: Value; readonly value: Value }>();

  constructor(entries: Iterable<readonly [Value, Value]> = []) {
    super();
    for (const [key, value] of entries) {
      this.#entries.set(mapKey(key), { key, value });
    }
  }

  override get size(): number {
    return this.#entries.size;
  }

  override get(key: Value): Value | undefined {
    return this.#entries.get(mapKey(key))?.value;
  }

  override *keys(): Iterable<Value> {
    for (const { key } of this.#entries.values()) {
      yield key;
    }
  }

  /** Adds an entry in place, while the map is still being built. Returns false if the key exists. */
  insert(key: Value, value: Value): boolean {
    const at = mapKey(key);
    if (this.#entries.has(at)) {
      return false;
    }
    this.#entries.set(at, { key, value });
    return true;
  }
}

/** Equal numbers are one key, whatever their types. */
function mapKey(key: Value): unknown {
  if (key instanceof Uint) {
    return key.value;
  }
  return typeof key === 'number' && Number.isInteger(key) ? BigInt(key) : key;
}

/** The name of a value's type, as in `type(x)` and in messages. */
export function typeNameOf(value: Value): string {
  if (typeof value === 'boolean') {
    return 'bool';
  }
  if (typeof value === 'bigint') {
    return 'int';
  }
  if (typeof value === 'number') {
    return 'double';
  }
  if (typeof value === 'string') {
    return 'string';
  }
  if (value === null) {
    return 'null_type';
  }
  if (value instanceof Uint8Array) {
    return 'bytes';
  }
  if (value instanceof Uint) {
    return 'uint';
  }
  if (value instanceof ListValue) {
    return 'list';
  }
  if (value instanceof MapValue) {
    return value.typeName ?? 'map';
  }
  if (value instanceof Timestamp) {
    return 'google.protobuf.Timestamp';
  }
  if (value instanceof Duration) {
    return 'google.protobuf.Duration';
  }
  if (value instanceof Optional) {
    return 'optional_type';
  }
  if (value instanceof TypeValue) {
    return 'type';
  }
  if (value instanceof OpaqueValue && 'name' in value.type) {
    return value.type.name;
  }
  return 'error';
}

/** The size for `size()` and for costs: code points, bytes, elements or entries; 1 for any other value. */
export function sizeOf(value: Value): number {
  if (typeof value === 'string') {
    return characters(value);
  }
  if (value instanceof ListValue || value instanceof MapValue || value instanceof OpaqueValue) {
    return value.size;
  }
  return value instanceof Uint8Array ? value.length : 1;
}

/** The number of code points, not of UTF-16 units. */
export function characters(text: string): number {
  let count = text.length;
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    if (unit >= 0xd800 && unit < 0xdc00) {
      count -= 1;
      at += 1;
    }
  }
  return count;
}

/** Whether a value has a declared type. As upstream, only the first element of a list is inspected. */
export function isOfType(value: Value, type: Type): boolean {
  switch (type.kind) {
    case 'dyn':
    case 'any':
    case 'error':
    case 'parameter':
      return true;
    case 'null':
      return value === null;
    case 'bool':
      return typeof value === 'boolean';
    case 'int':
      return typeof value === 'bigint';
    case 'uint':
      return value instanceof Uint;
    case 'double':
      return typeof value === 'number';
    case 'string':
      return typeof value === 'string';
    case 'bytes':
      return value instanceof Uint8Array;
    case 'timestamp':
      return value instanceof Timestamp;
    case 'duration':
      return value instanceof Duration;
    case 'list':
      return value instanceof ListValue && (value.size === 0 || isOfType(value.at(0), type.element));
    case 'map':
      return value instanceof MapValue && value.typeName === undefined;
    case 'object':
      return value instanceof MapValue && value.typeName === type.name;
    case 'type':
      return value instanceof TypeValue;
    case 'opaque':
      return type.name === 'optional_type'
        ? value instanceof Optional
        : value instanceof OpaqueValue &&
            'name' in value.type &&
            value.type.name === type.name &&
            parametersOf(type).length === 0;
  }
}
