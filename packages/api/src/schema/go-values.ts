// Go's zero values, and the type names in its error messages.
import { isObject } from '@wherry/formats';
import type { SchemaNode } from './nodes.ts';

/** The zero value of a type. It replaces a null in a list or map, and fills a missing field that has no `omitempty`. */
export function emptyValue(node: SchemaNode): unknown {
  switch (node.type) {
    case 'string':
    case 'bytes':
      return '';
    case 'integer':
    case 'number':
    case 'intOrString':
      return 0;
    case 'boolean':
      return false;
    case 'quantity':
      return '0';
    case 'array':
      return [];
    case 'object': {
      const empty: Record<string, unknown> = {};
      for (const field of node.alwaysWritten) {
        empty[field.name] = emptyValue(field.node);
      }
      return empty;
    }
    case 'map':
      return {};
    case 'time':
    case 'microTime':
    case 'any':
      return null;
  }
}

/** Adds the nulls that Go writes for unset times and pointers, which a JSON patch can name. It mutates the value. */
export function addNullFields(node: SchemaNode, value: unknown): void {
  if (node.type === 'array' && Array.isArray(value)) {
    for (const item of value) {
      addNullFields(node.items, item);
    }
  } else if (node.type === 'object' && isObject(value)) {
    const struct: Record<string, unknown> = value;
    for (const field of node.fields.values()) {
      if (struct[field.name] !== undefined) {
        addNullFields(field.node, struct[field.name]);
      } else if (field.writesNull === true) {
        struct[field.name] = null;
      }
    }
  }
}

/**
 * Removes each `[]` that Wherry answers where Go writes null, so that it is not taken for a list that a client sent
 * empty. It mutates the value.
 */
export function dropNullLists(node: SchemaNode, value: unknown): void {
  if (node.type === 'array' && Array.isArray(value)) {
    for (const item of value) {
      dropNullLists(node.items, item);
    }
  } else if (node.type === 'object' && isObject(value)) {
    const struct: Record<string, unknown> = value;
    for (const name in struct) {
      const field = node.fields.get(name);
      const inner = struct[name];
      if (field?.writesNull === true && Array.isArray(inner) && inner.length === 0) {
        delete struct[name];
      } else if (field !== undefined) {
        dropNullLists(field.node, inner);
      }
    }
  }
}

/** Name of a JSON value's type in Go's messages. */
export function jsonKind(value: unknown): string {
  if (Array.isArray(value)) {
    return 'array';
  }
  if (typeof value === 'boolean') {
    return 'bool';
  }
  if (typeof value === 'bigint') {
    return 'number';
  }
  return value === null ? 'null' : typeof value;
}

/** Name of the Go type that a field has. */
export function goType(node: SchemaNode): string {
  switch (node.type) {
    case 'object':
      return node.definition.split('.').slice(-2).join('.');
    case 'array':
      return `[]${goType(node.items)}`;
    case 'map':
      return node.values.type === 'quantity' ? 'v1.ResourceList' : `map[string]${goType(node.values)}`;
    case 'boolean':
      return 'bool';
    case 'integer':
      return node.format;
    case 'number':
      return 'float64';
    case 'bytes':
      return '[]uint8';
    case 'string':
    case 'intOrString':
    case 'quantity':
    case 'time':
    case 'microTime':
    case 'any':
      return node.type;
  }
}
