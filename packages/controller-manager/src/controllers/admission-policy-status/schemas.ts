import { type Declaration, declareSchema, type Schema } from '@wherry/cel';

export interface Kind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** A schema in an OpenAPI v3 document; it may refer to other schemas. */
interface DocumentSchema extends Omit<Schema, 'properties' | 'items' | 'additionalProperties'> {
  readonly $ref?: string;
  readonly allOf?: readonly DocumentSchema[];
  readonly properties?: Readonly<Record<string, DocumentSchema>>;
  readonly items?: DocumentSchema;
  readonly additionalProperties?: boolean | DocumentSchema;
  readonly 'x-kubernetes-group-version-kind'?: readonly Kind[];
}

export interface OpenApiDocument {
  readonly components?: { readonly schemas?: Readonly<Record<string, DocumentSchema>> };
}

/** The CEL type of a kind, from its OpenAPI schema; undefined if the document lacks the kind. */
export function declareKind(document: OpenApiDocument, { group, version, kind }: Kind): Declaration | undefined {
  const schemas = document.components?.schemas ?? {};
  const found = Object.entries(schemas).find(([, schema]) =>
    schema['x-kubernetes-group-version-kind']?.some(
      (entry) => entry.group === group && entry.version === version && entry.kind === kind,
    ),
  );
  return found === undefined ? undefined : declareSchema(resolve(found[1], schemas, [found[0]]), kind, true);
}

const PREFIX = '#/components/schemas/';

/** Inlines `$ref`s. A recursive reference becomes an empty schema. */
function resolve(
  schema: DocumentSchema,
  schemas: Readonly<Record<string, DocumentSchema>>,
  ancestors: readonly string[],
): Schema {
  const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
  if (reference !== undefined) {
    const name = reference.slice(PREFIX.length);
    const target = schemas[name];
    return target === undefined || ancestors.includes(name) ? {} : resolve(target, schemas, [...ancestors, name]);
  }
  const inner = (entry: DocumentSchema): Schema => resolve(entry, schemas, ancestors);
  const { $ref: _reference, allOf: _parts, properties, items, additionalProperties, ...rest } = schema;
  return {
    ...rest,
    ...(schema.format === 'int-or-string' && { 'x-kubernetes-int-or-string': true }),
    ...(properties !== undefined && {
      properties: Object.fromEntries(Object.entries(properties).map(([name, entry]) => [name, inner(entry)])),
    }),
    ...(items !== undefined && { items: inner(items) }),
    ...(additionalProperties !== undefined && {
      additionalProperties:
        typeof additionalProperties === 'object' ? inner(additionalProperties) : additionalProperties,
    }),
  };
}
