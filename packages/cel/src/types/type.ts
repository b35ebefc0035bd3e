/** A static type. An object type carries its fields, so there is no registry of type names. */
export type Type =
  | { readonly kind: SimpleKind }
  | { readonly kind: 'list'; readonly element: Type }
  | { readonly kind: 'map'; readonly key: Type; readonly value: Type }
  | { readonly kind: 'type'; readonly of: Type }
  | { readonly kind: 'object'; readonly name: string; readonly fields: Pick<ReadonlyMap<string, Type>, 'get'> }
  | { readonly kind: 'opaque'; readonly name: string; readonly parameters: readonly Type[] }
  | { readonly kind: 'parameter'; readonly name: string };

export type SimpleKind =
  'bool' | 'int' | 'uint' | 'double' | 'string' | 'bytes' | 'null' | 'timestamp' | 'duration' | 'dyn' | 'any' | 'error';

export const BOOL: Type = { kind: 'bool' };
export const INT: Type = { kind: 'int' };
export const UINT: Type = { kind: 'uint' };
export const DOUBLE: Type = { kind: 'double' };
export const STRING: Type = { kind: 'string' };
export const BYTES: Type = { kind: 'bytes' };
export const NULL: Type = { kind: 'null' };
export const TIMESTAMP: Type = { kind: 'timestamp' };
export const DURATION: Type = { kind: 'duration' };
export const DYN: Type = { kind: 'dyn' };
/** google.protobuf.Any. It is checked like dyn. */
export const ANY: Type = { kind: 'any' };
/** The type of an expression with an error. It is assignable to anything, so that an error is reported only once. */
export const ERROR: Type = { kind: 'error' };

export const listOf = (element: Type): Type => ({ kind: 'list', element });
export const mapOf = (key: Type, value: Type): Type => ({ kind: 'map', key, value });
export const typeOf = (of: Type): Type => ({ kind: 'type', of });
export const optionalOf = (value: Type): Type => opaque('optional_type', [value]);
export const opaque = (name: string, parameters: readonly Type[] = []): Type => ({ kind: 'opaque', name, parameters });
export const parameter = (name: string): Type => ({ kind: 'parameter', name });
export const objectType = (name: string, fields: Readonly<Record<string, Type>> | ReadonlyMap<string, Type>): Type => ({
  kind: 'object',
  name,
  fields: fields instanceof Map ? fields : new Map(Object.entries(fields)),
});

/** A type's parameters, in upstream's order. */
export function parametersOf(type: Type): readonly Type[] {
  switch (type.kind) {
    case 'list':
      return [type.element];
    case 'map':
      return [type.key, type.value];
    case 'type':
      return [type.of];
    case 'opaque':
      return type.parameters;
    default:
      type.kind satisfies SimpleKind | 'object' | 'parameter';
      return [];
  }
}

/** The same type with other parameters. */
export function withParameters(type: Type, inner: readonly Type[]): Type {
  const [first = DYN, second = DYN] = inner;
  switch (type.kind) {
    case 'list':
      return listOf(first);
    case 'map':
      return mapOf(first, second);
    case 'type':
      return typeOf(first);
    case 'opaque':
      return opaque(type.name, inner);
    default:
      type.kind satisfies SimpleKind | 'object' | 'parameter';
      return type;
  }
}

export const optionalValue = (type: Type): Type | undefined =>
  type.kind === 'opaque' && type.name === 'optional_type' ? type.parameters[0] : undefined;

export const isDynamic = (type: Type): boolean => type.kind === 'dyn' || type.kind === 'any' || type.kind === 'error';

export function sameType(one: Type, other: Type): boolean {
  if (one === other) {
    return true;
  }
  if (one.kind !== other.kind) {
    return false;
  }
  if ('name' in one && one.name !== (other as { readonly name: string }).name) {
    return false;
  }
  const inner = parametersOf(one);
  const otherInner = parametersOf(other);
  return inner.length === otherInner.length && inner.every((type, at) => sameType(type, otherInner[at] as Type));
}

/** A type as the checker's messages print it. */
export function formatType(type: Type): string {
  switch (type.kind) {
    case 'error':
      return '!error!';
    case 'object':
    case 'parameter':
      return type.name;
    default: {
      type.kind satisfies Exclude<SimpleKind, 'error'> | 'list' | 'map' | 'type' | 'opaque';
      const inner = parametersOf(type);
      const name = type.kind === 'opaque' ? type.name : type.kind;
      return inner.length === 0 ? name : `${name}(${inner.map(formatType).join(', ')})`;
    }
  }
}

/** A type with its parameters and CEL's own type names, as "must evaluate to … but got …" prints it. */
export function declaredName(type: Type): string {
  const inner = type.kind === 'type' ? [] : parametersOf(type);
  return inner.length === 0 ? typeName(type) : `${typeName(type)}(${inner.map(declaredName).join(', ')})`;
}

/** A type's name in CEL: the result of `type(x)`. */
export function typeName(type: Type): string {
  switch (type.kind) {
    case 'null':
      return 'null_type';
    case 'timestamp':
      return 'google.protobuf.Timestamp';
    case 'duration':
      return 'google.protobuf.Duration';
    case 'object':
    case 'parameter':
    case 'opaque':
      return type.name;
    default:
      return type.kind satisfies SimpleKind | 'list' | 'map' | 'type';
  }
}
