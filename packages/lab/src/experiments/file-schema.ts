/** The part of JSON Schema that the lab's files need. */
export interface Schema {
  /** What messages and `migrate.ts` call it. */
  readonly title?: string;
  /** Completes "must be ..." in messages. */
  readonly description?: string;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly enum?: readonly unknown[];
  /** Alternatives differ in their type, or in their first property. */
  readonly oneOf?: readonly Schema[];
  readonly [keyword: string]: unknown;
}

/** A mapping without other keys. */
export const shape = (title: string, properties: Record<string, Schema>, required: readonly string[] = []): Schema => ({
  title,
  type: 'object',
  properties,
  required,
  additionalProperties: false,
});

export const listOf = (items: Schema, minItems: number, maxItems: number): Schema => ({
  type: 'array',
  items,
  minItems,
  maxItems,
});

export const integer = (minimum: number, maximum: number): Schema => ({
  type: 'integer',
  minimum,
  maximum,
  description: `a whole number from ${minimum} to ${maximum}`,
});

export const number = (minimum: number, maximum: number): Schema => ({
  type: 'number',
  minimum,
  maximum,
  description: `a number from ${minimum} to ${maximum}`,
});

export const matching = (pattern: string, description: string): Schema => ({ type: 'string', pattern, description });
export const text: Schema = { type: 'string', minLength: 1, description: 'text' };
export const flag: Schema = { type: 'boolean', description: 'true or false' };

const withPlaceholder: Schema = { type: 'string', pattern: '\\{\\{.+\\}\\}' };

/** The schema for editors, in which a text with `{{name}}` may stand for any single value. */
export function withPlaceholders(schema: Schema): Schema {
  const { properties, items, oneOf, type } = schema;
  if (oneOf !== undefined) {
    return { anyOf: oneOf.map(withPlaceholders) };
  }
  if (items !== undefined) {
    return { ...schema, items: withPlaceholders(items) };
  }
  if (properties !== undefined) {
    const entries = Object.entries(properties).map(([key, each]) => [key, withPlaceholders(each)]);
    return { ...schema, properties: Object.fromEntries(entries) };
  }
  const takesAnyText = type === 'string' && schema['pattern'] === undefined;
  return type === 'object' || takesAnyText ? schema : { anyOf: [schema, withPlaceholder] };
}
