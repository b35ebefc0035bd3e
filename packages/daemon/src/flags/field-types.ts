// The notation for types in which a `ConfigFormat` of release 0.5.0 is written.
import type { Shape } from '@wherry/formats';

export type FieldType =
  | 'bool'
  | 'int32'
  | 'int64'
  | 'float32'
  | 'string'
  | 'duration'
  | 'quantity'
  /** A duration, or a number of nanoseconds. */
  | 'period'
  | { readonly list: FieldType }
  | { readonly map: FieldType }
  | { readonly struct: Readonly<Record<string, FieldType>> };

/** A duration inside a list, a map or a struct may always be null. */
export function shapeOfType(type: FieldType, isNullable = true): Shape {
  if (type === 'bool') return 'boolean';
  if (type === 'float32') return 'float';
  if (type === 'duration') return isNullable ? 'nullableDuration' : 'validDuration';
  if (typeof type === 'string') return type;
  if ('list' in type) return [shapeOfType(type.list)];
  if ('map' in type) return { '*': shapeOfType(type.map) };
  return Object.fromEntries(Object.entries(type.struct).map(([name, inner]) => [name, shapeOfType(inner)]));
}
