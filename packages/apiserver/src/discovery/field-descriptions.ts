import { text } from './field-descriptions.build-time.ts';

interface Schema {
  readonly $ref?: string;
  readonly allOf?: readonly Schema[];
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
}

/** Puts upstream's descriptions into a built-in OpenAPI v3 document. Where there is none, a schema keeps its own. */
export function withDescriptions(document: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  // Parsed for each document, which the caller caches, so that the table does not stay in memory.
  const descriptions: Readonly<Record<string, string | undefined>> = JSON.parse(text);
  const find = (definition: string, suffix = ''): string | undefined => {
    const [group = '', version = '', type = ''] = definition.split('.').slice(-3).map(capitalized);
    // A model's name has its group only where two groups have a type of that name.
    return descriptions[group + version + type + suffix] ?? descriptions[version + type + suffix];
  };
  const components = document['components'] as { readonly schemas: Readonly<Record<string, Schema>> };
  const schemas = Object.entries(components.schemas).map(([name, schema]) => {
    const fields = Object.entries(schema.properties ?? {}).map(([key, field]) => {
      // The models have no comment on a field whose type is another model, so that type's description stands in.
      const ofType = find(field.$ref ?? field.allOf?.[0]?.$ref ?? '');
      return [key, described(field, find(name, `.${key}`) ?? field.description ?? ofType)];
    });
    const properties = fields.length === 0 ? {} : { properties: Object.fromEntries(fields) };
    return [name, described({ ...schema, ...properties }, find(name))];
  });
  return { ...document, components: { ...components, schemas: Object.fromEntries(schemas) } };
}

function described(schema: Schema, description: string | undefined): Schema {
  if (description === undefined) {
    return schema;
  }
  // OpenAPI v3 ignores the siblings of a reference.
  return schema.$ref === undefined ? { ...schema, description } : { allOf: [schema], description };
}

const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);
