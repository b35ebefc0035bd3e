// A structural schema, prepared for walking objects. It is built once per generation of its CRD.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/structural.go.
import type { JSONSchemaProps } from '@wherry/api';
import type { Json } from '@wherry/formats';

export interface StructuralSchema {
  readonly schema: JSONSchemaProps;
  readonly properties: ReadonlyMap<string, StructuralSchema>;
  /** The properties that have a default, with that default. */
  readonly propertyDefaults: readonly (readonly [name: string, value: Json])[];
  /** The schema of `additionalProperties`; undefined without that keyword. If it is false, validation refuses them. */
  readonly values: StructuralSchema | undefined;
  readonly items: StructuralSchema | undefined;
  /** The default, which also replaces a null where the schema is not nullable. */
  readonly defaultValue: Json | undefined;
  readonly isNullable: boolean;
  /** x-kubernetes-preserve-unknown-fields. */
  readonly preservesUnknownFields: boolean;
  /** x-kubernetes-embedded-resource. */
  readonly isEmbedded: boolean;
  /** The allowed JSON types; empty allows any. */
  readonly types: readonly string[];
  readonly junctors: Junctors | undefined;
  /**
   * Whether this node or a descendant is an embedded resource or a list of type set or map. Most schemas have none,
   * which saves a walk.
   */
  readonly needsExtensionValidation: boolean;
}

/** The logical junctors, as upstream calls them. */
export interface Junctors {
  readonly anyOf: readonly StructuralSchema[];
  readonly oneOf: readonly StructuralSchema[];
  readonly allOf: readonly StructuralSchema[];
  readonly not: StructuralSchema | undefined;
}

export function toStructuralSchema(schema: JSONSchemaProps): StructuralSchema {
  return toNode(schema, false);
}

/** @param isPreserved the node is an item of a list that preserves unknown fields, which extends to its items */
function toNode(schema: JSONSchemaProps, isPreserved: boolean): StructuralSchema {
  const preservesUnknownFields = isPreserved || schema['x-kubernetes-preserve-unknown-fields'] === true;
  const properties = new Map(
    Object.entries(schema.properties ?? {}).map(([name, child]) => [name, toStructuralSchema(child)]),
  );
  const { additionalProperties, items: itemsSchema } = schema;
  const items =
    itemsSchema === undefined || isList(itemsSchema) ? undefined : toNode(itemsSchema, preservesUnknownFields);
  // The forms `true` and `false` say nothing about the values.
  const valuesSchema = typeof additionalProperties === 'object' ? additionalProperties : { nullable: true };
  const values = additionalProperties === undefined ? undefined : toStructuralSchema(valuesSchema);
  const isEmbedded = schema['x-kubernetes-embedded-resource'] === true;
  const listType = schema['x-kubernetes-list-type'];
  const children = [...properties.values(), values, items];
  return {
    schema,
    properties,
    propertyDefaults: [...properties].flatMap(([name, { defaultValue }]) =>
      defaultValue === undefined ? [] : [[name, defaultValue] as const],
    ),
    values,
    items,
    defaultValue: schema.default === null ? undefined : (schema.default as Json | undefined),
    isNullable: schema.nullable === true,
    preservesUnknownFields,
    isEmbedded,
    needsExtensionValidation:
      isEmbedded ||
      listType === 'set' ||
      listType === 'map' ||
      children.some((child) => child?.needsExtensionValidation === true),
    types: allowedTypes(schema),
    junctors: toJunctors(schema),
  };
}

function allowedTypes({ type = '', 'x-kubernetes-int-or-string': isIntOrString }: JSONSchemaProps): readonly string[] {
  if (isIntOrString === true) {
    return ['integer', 'string'];
  }
  return type === '' ? [] : [type];
}

function toJunctors({ anyOf = [], oneOf = [], allOf = [], not }: JSONSchemaProps): Junctors | undefined {
  if (anyOf.length + oneOf.length + allOf.length === 0 && not === undefined) {
    return undefined;
  }
  return {
    anyOf: anyOf.map(toStructuralSchema),
    oneOf: oneOf.map(toStructuralSchema),
    allOf: allOf.map(toStructuralSchema),
    not: not === undefined ? undefined : toStructuralSchema(not),
  };
}

export function isList(items: JSONSchemaProps['items']): items is readonly JSONSchemaProps[] {
  return Array.isArray(items);
}
