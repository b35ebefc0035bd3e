// Checks the types in configuration files and in webhooks' responses, as Go's decoder does for its structs.
import { quote } from '@wherry/api';
import { isObject } from '@wherry/formats';

interface Scalars {
  string: string;
  boolean: boolean;
  number: number;
}

/** A list is written as its one item; an object with the field `*` is a map. */
type Shape = keyof Scalars | readonly [Shape] | { readonly [field: string]: Shape };

export type Decoded<S> = S extends keyof Scalars
  ? Scalars[S]
  : S extends readonly [infer Item]
    ? readonly Decoded<Item>[]
    : S extends { readonly '*': infer Item }
      ? Readonly<Record<string, Decoded<Item>>>
      : { readonly [K in keyof S]?: Decoded<S[K]> };

/**
 * Fields that are null are left out.
 * @throws Error that names the field, and never its value
 */
export function decode<const S extends Shape>(value: unknown, shape: S, unknownFields: 'refuse' | 'skip'): Decoded<S> {
  const walk = (given: unknown, expected: Shape, path: string): unknown => {
    const wrong = (type: string) => new Error(`${path || 'the document'} must be ${type}`);
    if (typeof expected === 'string') {
      if (typeof given === expected) return given;
      throw wrong(`a ${expected}`);
    }
    if (Array.isArray(expected)) {
      if (!Array.isArray(given)) throw wrong('a list');
      return given.map((item, index) => walk(item, expected[0], `${path}[${index}]`));
    }
    if (!isObject(given)) throw wrong('an object');
    const fields = new Map<string, Shape>(Object.entries(expected));
    const entries = Object.entries(given).flatMap(([name, item]) => {
      const field = fields.get(name) ?? fields.get('*');
      const at = path === '' ? name : `${path}.${name}`;
      if (field === undefined && unknownFields === 'refuse')
        throw new Error(`strict decoding error: unknown field ${quote(at)}`);
      return field === undefined || item === null ? [] : [[name, walk(item, field, at)]];
    });
    return Object.fromEntries(entries);
  };
  return walk(value, shape as Shape, '') as Decoded<S>;
}

/** @throws Error unless the document is of this kind in apiserver.config.k8s.io */
export function checkKind(document: unknown, expected: string): void {
  const { apiVersion = '', kind } = decode(document, { apiVersion: 'string', kind: 'string' }, 'skip');
  if (kind !== expected || !/^apiserver\.config\.k8s\.io\/v1(alpha1|beta1)?$/.test(apiVersion))
    throw new Error(`it must have the apiVersion apiserver.config.k8s.io/v1 and the kind ${expected}`);
}
