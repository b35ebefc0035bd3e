// Checks the types in configuration files and in webhooks' responses, as Go's decoder does for its structs.
import { isInt64 } from '../json/int64.ts';
import { isObject } from '../json/values.ts';
import { parseDuration } from '../time/duration.ts';

interface Scalars {
  string: string;
  boolean: boolean;
  int32: number;
  int64: number;
  float: number;
  /** Base64, which stays encoded. */
  bytes: string;
  /** A text such as `10s`, which the caller parses. */
  duration: string;
  /** A duration that is known to parse. */
  validDuration: string;
  /** A valid duration that is a pointer in Go, so it may be null. */
  nullableDuration: string;
  /** A valid duration, or a number of nanoseconds. */
  period: string | number;
  quantity: string | number;
  any: unknown;
}

/**
 * A list is written as its one item; an object with the field `*` is a map. A field written as `name!` has Go's zero
 * value when it is absent or null.
 */
export type Shape = keyof Scalars | readonly [Shape] | { readonly [field: string]: Shape };

export type Decoded<S> = S extends keyof Scalars
  ? Scalars[S]
  : S extends readonly [infer Item]
    ? readonly Decoded<Item>[]
    : S extends { readonly '*': infer Item }
      ? Readonly<Record<string, Decoded<Item>>>
      : Extract<keyof S, `${string}!`> extends never
        ? OptionalFields<S>
        : OptionalFields<Omit<S, `${string}!`>> & ZeroedFields<S>;

type OptionalFields<S> = { readonly [K in keyof S]?: Decoded<S[K]> };
type ZeroedFields<S> = { readonly [K in keyof S as K extends `${infer Name}!` ? Name : never]: Decoded<S[K]> };

export interface DecodeOptions {
  /** Gets the path of each field that the shape lacks. Such fields are left out. */
  readonly onUnknownField?: (path: string, key: string) => void;
  /** Whether field names match in any case, as in Go's encoding/json. The decoder of Kubernetes' kinds is exact. */
  readonly ignoresCase?: boolean;
  /** With the name of Go's struct, errors have Go's wording, which shows an invalid duration or quantity. */
  readonly structName?: string;
}

const BASE64 = /^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const QUANTITY = /^[+-]?(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/;

/** Go's decoder skips line breaks. */
export const isBase64 = (text: string): boolean => BASE64.test(text.replace(/[\r\n]/g, ''));

interface ScalarType {
  readonly description: string;
  /** Go's name of the type, if it is not the shape's. */
  readonly goName?: string;
  /** Undefined if the type refuses null. */
  readonly zero?: unknown;
  fits(value: unknown): boolean;
}

const isString = (value: unknown): value is string => typeof value === 'string';
const isNumber = (value: unknown): value is number => typeof value === 'number';
const isDuration = (value: unknown): boolean => isString(value) && parseDuration(value) !== undefined;
const isQuantity = (value: unknown): boolean => isNumber(value) || (isString(value) && QUANTITY.test(value.trim()));
const duration: ScalarType = { description: 'a duration such as 10s', goName: 'string', fits: isDuration };

const scalarTypes: Readonly<Record<keyof Scalars, ScalarType>> = {
  string: { description: 'a string', zero: '', fits: isString },
  boolean: { description: 'a boolean', goName: 'bool', zero: false, fits: (value) => typeof value === 'boolean' },
  int32: {
    description: 'a whole number of 32 bits',
    zero: 0,
    fits: (value) => isNumber(value) && value === (value | 0),
  },
  int64: { description: 'a whole number', zero: 0, fits: isInt64 },
  float: { description: 'a number', goName: 'float32', zero: 0, fits: isNumber },
  bytes: { description: 'base64', zero: '', fits: (value) => isString(value) && isBase64(value) },
  duration: { ...duration, fits: isString },
  validDuration: duration,
  nullableDuration: { ...duration, zero: '' },
  period: {
    description: duration.description,
    zero: '',
    fits: (value) => isDuration(value) || Number.isInteger(value),
  },
  quantity: { description: 'a quantity such as 100Mi', zero: '', fits: isQuantity },
  any: { description: 'a value', zero: null, fits: () => true },
};

/**
 * A field that is null is left out, but a duration must not be null. In a list or a map, null becomes the zero value.
 * @throws Error that names the field, and without `structName` never its value
 */
export function decodeStruct<const S extends Shape>(value: unknown, shape: S, options: DecodeOptions = {}): Decoded<S> {
  return decodeAt('', value, shape, options) as Decoded<S>;
}

/** Whether a value has every field of a shape. `decodeStruct` takes each of them as optional. */
export function hasShape(value: unknown, shape: Shape): boolean {
  if (typeof shape === 'string') {
    return scalarTypes[shape].fits(value);
  }
  if (Array.isArray(shape)) {
    return Array.isArray(value) && value.every((item) => hasShape(item, shape[0]));
  }
  return isObject(value) && Object.entries(shape).every(([field, inner]) => hasShape(value[field], inner));
}

const takesNull = (shape: Shape): boolean => !isString(shape) || scalarTypes[shape].zero !== undefined;

function decodeAt(path: string, value: unknown, shape: Shape, options: DecodeOptions): unknown {
  const { structName } = options;
  const wrongType = (description: string): Error => {
    if (structName === undefined) {
      return new Error(`${path || 'the document'} must be ${description}`);
    }
    return new Error(goProblem(`${structName}.${path.replace(/\[\d+\]/g, '')}`, value, shape));
  };
  if (typeof shape === 'string') {
    const { description, zero, fits } = scalarTypes[shape];
    if (value === null && takesNull(shape)) {
      return zero;
    }
    if (!fits(value)) {
      throw wrongType(description);
    }
    return typeof value === 'bigint' && shape === 'int64' ? Number(value) : value;
  }
  if (Array.isArray(shape)) {
    if (value === null) {
      return [];
    }
    if (!Array.isArray(value)) {
      throw wrongType('a list');
    }
    return value.map((item, index) => decodeAt(`${path}[${index}]`, item, shape[0], options));
  }
  if (value !== null && !isObject(value)) {
    throw wrongType('an object');
  }
  const fields = new Map<string, Shape>();
  const entries: [string, unknown][] = [];
  for (const [written, field] of Object.entries(shape)) {
    const name = written.endsWith('!') ? written.slice(0, -1) : written;
    fields.set(name, field);
    if (name !== written) {
      entries.push([name, decodeAt(path, null, field, options)]);
    }
  }
  const ofMap = fields.get('*');
  for (const [key, item] of Object.entries(value ?? {})) {
    const at = path === '' ? key : `${path}.${key}`;
    if (ofMap !== undefined) {
      entries.push([key, decodeAt(structName === undefined ? at : `${path}[${key}]`, item, ofMap, options)]);
      continue;
    }
    const sameLetters = (field: string): boolean => field.toLowerCase() === key.toLowerCase();
    const name = options.ignoresCase ? ([...fields.keys()].find(sameLetters) ?? key) : key;
    const field = fields.get(name);
    if (field === undefined) {
      options.onUnknownField?.(at, key);
    } else if (item !== null || !takesNull(field)) {
      entries.push([name, decodeAt(at, item, field, options)]);
    }
  }
  return Object.fromEntries(entries);
}

const GO_KINDS: Readonly<Record<string, string>> = { boolean: 'bool', bigint: 'number' };

function goProblem(field: string, value: unknown, shape: Shape): string {
  if (isString(shape) && isString(value ?? '')) {
    const invalid = `${JSON.stringify(value ?? '')} in ${field}`;
    if (shape === 'quantity') {
      return `invalid quantity ${invalid}: write it as 100Mi`;
    }
    if (scalarTypes[shape].description === duration.description) {
      return `time: invalid duration ${invalid}: write it as 10s or 1m30s`;
    }
  }
  const found = Array.isArray(value) ? 'array' : (GO_KINDS[typeof value] ?? typeof value);
  return `json: cannot unmarshal ${found} into Go struct field ${field} of type ${goName(shape)}`;
}

function goName(shape: Shape): string {
  if (isString(shape)) {
    return scalarTypes[shape].goName ?? shape;
  }
  if (Array.isArray(shape)) {
    return `[]${goName(shape[0])}`;
  }
  return '*' in shape ? `map[string]${goName(shape['*'])}` : 'object';
}
