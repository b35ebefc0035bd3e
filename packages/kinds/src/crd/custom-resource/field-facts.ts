// Derives field facts from a CRD's schema, in the form that built-in kinds have, for server-side apply.
import type { Field, JSONSchemaProps, ObjectNode, SchemaNode } from '@wherry/api';
import { isJsonNumber } from '@wherry/formats';
import { metadataNode } from '../schema/pruning-defaulting.ts';

/** @param definition the kind's name in error messages */
export function customResourceFacts(schema: JSONSchemaProps, definition: string): ObjectNode {
  const implicit = new Map<string, Field>([
    ['apiVersion', plainField('apiVersion', { type: 'string' })],
    ['kind', plainField('kind', { type: 'string' })],
    ['metadata', plainField('metadata', metadataNode)],
  ]);
  return objectNode({ ...schema, type: 'object' }, definition, implicit);
}

function objectNode(schema: JSONSchemaProps, definition: string, implicit: ReadonlyMap<string, Field>): ObjectNode {
  const fields = new Map<string, Field>();
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    fields.set(name, schemaField(name, property));
  }
  for (const [name, field] of implicit) {
    fields.set(name, field);
  }
  return {
    type: 'object',
    definition,
    isOpen: schema['x-kubernetes-preserve-unknown-fields'] === true,
    ...mapType(schema),
    fields,
    alwaysWritten: [],
  };
}

function schemaField(name: string, schema: JSONSchemaProps): Field {
  const listType = schema['x-kubernetes-list-type'];
  const { default: defaultValue } = schema;
  const isScalar = typeof defaultValue === 'string' || isJsonNumber(defaultValue) || typeof defaultValue === 'boolean';
  return {
    ...plainField(name, schemaNode(schema, name)),
    ...(listType === 'atomic' || listType === 'set' || listType === 'map' ? { listType } : {}),
    listMapKeys: schema['x-kubernetes-list-map-keys'] ?? [],
    ...mapType(schema),
    ...(isScalar ? { default: defaultValue } : {}),
  };
}

function plainField(name: string, node: SchemaNode): Field {
  return {
    name,
    node,
    required: false,
    enum: [],
    listMapKeys: [],
    patchStrategy: [],
    always: false,
    written: false,
    omitsZero: false,
  };
}

function mapType(schema: JSONSchemaProps): { readonly mapType?: 'atomic' | 'granular' } {
  const type = schema['x-kubernetes-map-type'];
  return type === 'atomic' || type === 'granular' ? { mapType: type } : {};
}

function schemaNode(schema: JSONSchemaProps, name: string): SchemaNode {
  if (schema['x-kubernetes-int-or-string'] === true) {
    return { type: 'any' };
  }
  switch (schema.type) {
    case 'string':
    case 'boolean':
    case 'number':
      return { type: schema.type };
    case 'integer':
      return { type: 'integer', format: 'int64' };
    case 'array': {
      const { items } = schema;
      const isSingle = items !== undefined && !Array.isArray(items);
      return { type: 'array', items: isSingle ? schemaNode(items as JSONSchemaProps, name) : { type: 'any' } };
    }
    case 'object':
      return structNode(schema, name);
    default:
      return { type: 'any' };
  }
}

function structNode(schema: JSONSchemaProps, name: string): SchemaNode {
  const { additionalProperties, properties } = schema;
  if (typeof additionalProperties === 'object') {
    return { type: 'map', values: schemaNode(additionalProperties, name) };
  }
  if (schema['x-kubernetes-embedded-resource'] === true) {
    const implicit = ['apiVersion', 'kind'].map((field) => [field, plainField(field, { type: 'string' })] as const);
    return objectNode(schema, name, new Map([...implicit, ['metadata', plainField('metadata', metadataNode)]]));
  }
  if (properties === undefined && schema['x-kubernetes-preserve-unknown-fields'] === true) {
    return { type: 'map', values: { type: 'any' } };
  }
  // As upstream, an object without properties takes any field in an applied configuration. It is pruned later.
  const isOpen = Object.keys(properties ?? {}).length === 0 || additionalProperties === true;
  const node = objectNode(schema, name, new Map());
  return isOpen ? { ...node, isOpen } : node;
}
