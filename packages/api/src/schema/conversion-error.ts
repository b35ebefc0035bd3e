// Upstream: k8s.io/apimachinery/pkg/runtime/converter.go, fromUnstructured.
import { goType } from './go-values.ts';
import type { SchemaNode } from './nodes.ts';

/** The converter's message for a value that does not have the type of its field. */
export function conversionErrorText(node: SchemaNode, value: unknown): string {
  const source = reflectKind(value);
  if (node.type === 'map') {
    return `cannot restore map from ${source}`;
  }
  if (node.type === 'array') {
    return `cannot restore slice from ${source}`;
  }
  if (node.type === 'object') {
    return `cannot restore struct from: ${source}`;
  }
  const isConvertibleInGo =
    (node.type === 'string' && source === 'int64') || (node.type === 'integer' && source === 'float64');
  return isConvertibleInGo ? `cannot convert ${source} to ${goType(node)}` : `unrecognized type: ${goType(node)}`;
}

function reflectKind(value: unknown): string {
  if (typeof value === 'bigint' || Number.isInteger(value)) {
    return 'int64';
  }
  if (typeof value === 'number') {
    return 'float64';
  }
  if (typeof value === 'boolean') {
    return 'bool';
  }
  if (typeof value === 'string') {
    return 'string';
  }
  return Array.isArray(value) ? 'slice' : 'map';
}
