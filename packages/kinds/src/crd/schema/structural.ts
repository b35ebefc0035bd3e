// A structural schema as objects are walked by it: read once per generation of its definition.
import type { JSONSchemaProps } from '@wherry/api';
import type { Json } from '@wherry/formats';

export interface StructuralSchema {
  readonly schema: JSONSchemaProps;
  readonly properties: ReadonlyMap<string, StructuralSchema>;
  /** Those of `properties` that have a default. */
  readonly presets: readonly (readonly [name: string, value: Json])[];
  /** Of the values of a map; undefined: there are no keys but `properties`. */
  readonly values: StructuralSchema | undefined;
  readonly items: StructuralSchema | undefined;
  /** Taken where a null is given that may not be. */
  readonly preset: Json | undefined;
  readonly isNullable: boolean;
  /** What is not in the schema stays. */
  readonly keepsUnknown: boolean;
  /** Has apiVersion, kind and metadata of its own. */
  readonly isEmbedded: boolean;
  /** JSON types of its values; empty: any. */
  readonly types: readonly string[];
  readonly alternatives: Alternatives | undefined;
  /** It or something below it is embedded, a set or a map: most schemas have none, and need no walk for them. */
  readonly isRuled: boolean;
}

export interface Alternatives {
  readonly anyOf: readonly StructuralSchema[];
  readonly oneOf: readonly StructuralSchema[];
  readonly allOf: readonly StructuralSchema[];
  readonly not: StructuralSchema | undefined;
}

export function toStructuralSchema(schema: JSONSchemaProps): StructuralSchema {
  const properties = new Map(
    Object.entries(schema.properties ?? {}).map(([name, one]) => [name, toStructuralSchema(one)]),
  );
  const { additionalProperties, items: given } = schema;
  const items = given === undefined || isList(given) ? undefined : toStructuralSchema(given);
  const values =
    typeof additionalProperties === 'object'
      ? toStructuralSchema(additionalProperties)
      : additionalProperties === true
        ? toStructuralSchema({})
        : undefined;
  const isEmbedded = schema['x-kubernetes-embedded-resource'] === true;
  const listType = schema['x-kubernetes-list-type'];
  const below = [...properties.values(), values, items];
  return {
    schema,
    properties,
    presets: [...properties].flatMap(([name, { preset }]) => (preset === undefined ? [] : [[name, preset] as const])),
    values,
    items,
    preset: schema.default === null ? undefined : (schema.default as Json | undefined),
    isNullable: schema.nullable === true,
    keepsUnknown: schema['x-kubernetes-preserve-unknown-fields'] === true,
    isEmbedded,
    isRuled: isEmbedded || listType === 'set' || listType === 'map' || below.some((one) => one?.isRuled === true),
    types: typesOf(schema),
    alternatives: alternativesOf(schema),
  };
}

function typesOf({ type = '', 'x-kubernetes-int-or-string': isEither }: JSONSchemaProps): readonly string[] {
  if (isEither === true) return ['integer', 'string'];
  return type === '' ? [] : [type];
}

function alternativesOf({ anyOf = [], oneOf = [], allOf = [], not }: JSONSchemaProps): Alternatives | undefined {
  if (anyOf.length + oneOf.length + allOf.length === 0 && not === undefined) return undefined;
  return {
    anyOf: anyOf.map(toStructuralSchema),
    oneOf: oneOf.map(toStructuralSchema),
    allOf: allOf.map(toStructuralSchema),
    not: not === undefined ? undefined : toStructuralSchema(not),
  };
}

function isList(items: JSONSchemaProps | readonly JSONSchemaProps[]): items is readonly JSONSchemaProps[] {
  return Array.isArray(items);
}
