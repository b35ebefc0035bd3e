// Converts the schemas of CRDs to OpenAPI definitions.
// Upstream: k8s.io/apiextensions-apiserver/pkg/controller/openapi/builder/builder.go.
import type { JSONSchemaProps } from '../generated/types.ts';
import type { ServedResource } from '../meta/resource.ts';
import { descriptionOf } from './descriptions.ts';
import { definitionName, type GroupVersionKind } from './operations.ts';
import { type Json, referencePath, type Style } from './schemas.ts';

/** A version of a custom kind. */
export interface CustomKind {
  readonly resource: ServedResource;
  /** Undefined if the version has no schema. */
  readonly schema: JSONSchemaProps | undefined;
  /** The fields are spelled as in a field selector: `spec.color`. */
  readonly selectableFields?: readonly string[];
}

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1.';
export const objectMeta = `${META}ObjectMeta`;
export const listMeta = `${META}ListMeta`;

const PRESERVE = 'x-kubernetes-preserve-unknown-fields';
const EMBEDDED = 'x-kubernetes-embedded-resource';
const INT_OR_STRING = 'x-kubernetes-int-or-string';

/** The schemas of the kind and its list kind, by definition name. */
export function customSchemas({ resource, schema, selectableFields = [] }: CustomKind, style: Style): Json {
  const { group, version, kind, listKind = `${kind}List`, resource: plural } = resource;
  const name = definitionName({ group, version, kind });
  const paths = selectableFields.map((fieldPath) => ({ fieldPath }));
  const selectable = paths.length === 0 ? {} : { 'x-kubernetes-selectable-fields': paths };
  return {
    [name]: { ...kindSchema(schema, style), ...typeExtension({ group, version, kind }), ...selectable },
    [definitionName({ group, version, kind: listKind })]: {
      description: `${listKind} is a list of ${kind}`,
      type: 'object',
      required: ['items'],
      properties: {
        ...typeFields(),
        items: { type: 'array', items: { $ref: referencePath(name, style) }, description: `List of ${plural}` },
        metadata: reference(listMeta, 'Metadata of the list', style),
      },
      ...typeExtension({ group, version, kind: listKind }),
      ...selectable,
    },
  };
}

function typeExtension({ group, version, kind }: GroupVersionKind): Json {
  return { 'x-kubernetes-group-version-kind': [{ group, kind, version }] };
}

function kindSchema(schema: JSONSchemaProps | undefined, style: Style): Json {
  // kubectl treats a v2 schema with properties as closed, so one that preserves unknown fields must list none.
  if (schema === undefined || (style === 'v2' && schema[PRESERVE] === true)) {
    return { type: 'object' };
  }
  const printed = convertSchema(schema, style);
  const { description, properties, ...rest } = printed;
  return {
    ...(description === undefined ? {} : { description }),
    ...rest,
    properties: { ...(properties as Json), ...typeFields(), metadata: metadataField(style) },
  };
}

function typeFields(): Json {
  const text = (field: string): Json => ({ description: descriptionOf(objectMeta, field, true), type: 'string' });
  return { apiVersion: text('apiVersion'), kind: text('kind') };
}

function metadataField(style: Style): Json {
  return reference(objectMeta, descriptionOf(objectMeta, 'metadata', true) ?? 'Standard metadata', style);
}

function reference(name: string, description: string, style: Style): Json {
  const to = { $ref: referencePath(name, style) };
  return style === 'v3' ? { description, allOf: [to] } : { description, ...to };
}

function convertSchema(schema: JSONSchemaProps, style: Style): Json {
  return style === 'v2' ? convertToV2(schema) : convertChildren(schema, 'v3', convertJunctors(schema));
}

/**
 * OpenAPI v2 has neither allOf, anyOf, oneOf and not, nor nullable. Nullable and open schemas also lose their
 * properties and items, against which kubectl would reject valid objects.
 */
function convertToV2(schema: JSONSchemaProps): Json {
  const { allOf: _all, anyOf: _any, oneOf: _one, not: _not, default: _default, nullable, ...rest } = schema;
  const isOpen = schema[PRESERVE] === true;
  if (nullable === true || isOpen) {
    const { type, items: _items, properties: _properties, required, ...kept } = rest;
    const isLoose = nullable === true || type === 'object' || type === 'array';
    return convertChildren(
      { ...kept, ...(isLoose || type === undefined ? {} : { type }), ...(required === undefined ? {} : { required }) },
      'v2',
      {},
    );
  }
  const nullables = Object.entries(schema.properties ?? {}).filter(([, property]) => property.nullable === true);
  const optional = new Set(nullables.map(([name]) => name));
  const { required = [], ...kept } = rest;
  const needed = required.filter((name) => !optional.has(name));
  return convertChildren({ ...kept, ...(needed.length === 0 ? {} : { required: needed }) }, 'v2', {});
}

function convertJunctors(schema: JSONSchemaProps): Json {
  const each = (schemas: readonly JSONSchemaProps[]): readonly Json[] =>
    schemas.map((member) => convertSchema(member, 'v3'));
  const { allOf, anyOf, oneOf, not } = schema;
  return {
    ...(allOf === undefined ? {} : { allOf: each(allOf) }),
    ...(anyOf === undefined ? {} : { anyOf: each(anyOf) }),
    ...(oneOf === undefined ? {} : { oneOf: each(oneOf) }),
    ...(not === undefined ? {} : { not: convertSchema(not, 'v3') }),
    ...(schema[INT_OR_STRING] === true && anyOf === undefined
      ? { anyOf: [{ type: 'integer' }, { type: 'string' }] }
      : {}),
  };
}

function convertChildren(schema: JSONSchemaProps, style: Style, junctors: Json): Json {
  const { properties, items, additionalProperties, ...rest } = schema;
  const isLoose = style === 'v2' && schema[PRESERVE] === true;
  const fields = Object.fromEntries(
    Object.entries(properties ?? {}).map(([name, property]) => [name, convertSchema(property, style)]),
  );
  const isEmbedded = schema[EMBEDDED] === true && !isLoose;
  const all = isEmbedded ? { ...fields, ...typeFields(), metadata: metadataField(style) } : fields;
  const required = isEmbedded ? [...new Set([...(schema.required ?? []), 'kind', 'apiVersion'])] : schema.required;
  return {
    ...rest,
    ...junctors,
    ...(Object.keys(all).length === 0 ? {} : { properties: all }),
    ...(required === undefined ? {} : { required }),
    ...(items === undefined ? {} : { items: convertSchema(items as JSONSchemaProps, style) }),
    ...(additionalProperties === undefined
      ? {}
      : {
          additionalProperties:
            typeof additionalProperties === 'object'
              ? convertSchema(additionalProperties, style)
              : additionalProperties,
        }),
  };
}
