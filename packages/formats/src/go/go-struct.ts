// Checks the types in configuration files and in webhooks' responses, as Go's decoder does for its structs.
import { isInt64 } from '../json/int64.ts';
import { isObject } from '../json/values.ts';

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
  any: unknown;
}

/** A list is written as its one item; an object with the field `*` is a map. */
export type Shape = keyof Scalars | readonly [Shape] | { readonly [field: string]: Shape };

export type Decoded<S> = S extends keyof Scalars
  ? Scalars[S]
  : S extends readonly [infer Item]
    ? readonly Decoded<Item>[]
    : S extends { readonly '*': infer Item }
      ? Readonly<Record<string, Decoded<Item>>>
      : { readonly [K in keyof S]?: Decoded<S[K]> };

export interface DecodeOptions {
  /** Gets the path of each field that the shape lacks. Such fields are left out. */
  readonly onUnknownField?: (path: string) => void;
  /** As Go's encoding/json. The decoder of Kubernetes' kinds does not. */
  readonly ignoresCase?: boolean;
}

const BASE64 = /^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

/** Go's decoder skips line breaks. */
export const isBase64 = (text: string): boolean => BASE64.test(text.replace(/[\r\n]/g, ''));

interface ScalarType {
  readonly description: string;
  readonly zero: unknown;
  fits(value: unknown): boolean;
}

const scalarTypes: Readonly<Record<keyof Scalars, ScalarType>> = {
  string: { description: 'a string', zero: '', fits: (value) => typeof value === 'string' },
  boolean: { description: 'a boolean', zero: false, fits: (value) => typeof value === 'boolean' },
  int32: {
    description: 'a whole number of 32 bits',
    zero: 0,
    fits: (value) => typeof value === 'number' && value === (value | 0),
  },
  int64: { description: 'a whole number', zero: 0, fits: isInt64 },
  float: { description: 'a number', zero: 0, fits: (value) => typeof value === 'number' },
  bytes: { description: 'base64', zero: '', fits: (value) => typeof value === 'string' && isBase64(value) },
  duration: { description: 'a duration such as 10s', zero: '', fits: (value) => typeof value === 'string' },
  any: { description: 'a value', zero: null, fits: () => true },
};

/**
 * A field that is null is left out, but a duration must not be null. In a list or a map, null becomes the zero value.
 * @throws Error that names the field, and never its value
 */
export function decodeStruct<const S extends Shape>(value: unknown, shape: S, options: DecodeOptions = {}): Decoded<S> {
  return decodeAt('', value, shape, options) as Decoded<S>;
}

function decodeAt(path: string, value: unknown, shape: Shape, options: DecodeOptions): unknown {
  const wrongType = (description: string): Error => new Error(`${path || 'the document'} must be ${description}`);
  if (typeof shape === 'string') {
    const { description, zero, fits } = scalarTypes[shape];
    if (value === null && shape !== 'duration') return zero;
    if (!fits(value)) throw wrongType(description);
    return typeof value === 'bigint' && shape === 'int64' ? Number(value) : value;
  }
  if (Array.isArray(shape)) {
    if (value === null) return [];
    if (!Array.isArray(value)) throw wrongType('a list');
    return value.map((item, index) => decodeAt(`${path}[${index}]`, item, shape[0], options));
  }
  if (value === null) return {};
  if (!isObject(value)) throw wrongType('an object');
  const fields = new Map<string, Shape>(Object.entries(shape));
  const ofMap = fields.get('*');
  const entries: [string, unknown][] = [];
  for (const [key, item] of Object.entries(value)) {
    const at = path === '' ? key : `${path}.${key}`;
    if (ofMap !== undefined) {
      entries.push([key, decodeAt(at, item, ofMap, options)]);
      continue;
    }
    const sameLetters = (field: string): boolean => field.toLowerCase() === key.toLowerCase();
    const name = options.ignoresCase ? ([...fields.keys()].find(sameLetters) ?? key) : key;
    const field = fields.get(name);
    if (field === undefined) options.onUnknownField?.(at);
    else if (item !== null || field === 'duration') entries.push([name, decodeAt(at, item, field, options)]);
  }
  return Object.fromEntries(entries);
}
