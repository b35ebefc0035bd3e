// Upstream: k8s.io/apiserver/pkg/cel/common/schemas.go, SchemaDeclType.
import { utf8Length } from '@wherry/formats';
import {
  BOOL,
  BYTES,
  DOUBLE,
  DURATION,
  DYN,
  INT,
  listOf,
  mapOf,
  objectType,
  STRING,
  TIMESTAMP,
  type Type,
} from '../types/type.ts';
import { escapeProperty, isReserved } from './escaping.ts';

/** The parts of a CRD's schema that determine CEL types and sizes. */
export interface Schema {
  readonly type?: string;
  readonly format?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: boolean | Schema;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly default?: unknown;
  readonly nullable?: boolean;
  readonly maxLength?: number | bigint;
  readonly maxItems?: number | bigint;
  readonly maxProperties?: number | bigint;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
}

/** The CEL type of a schema, with its size bounds. Upstream calls it DeclType. */
export interface Declaration {
  readonly type: Type;
  readonly schema: Schema;
  /** The most characters, bytes, items or entries that fit into one request; 0 for a type without a size. */
  readonly sizeMax: number;
  /** The minimum size of a value in JSON, in bytes. */
  readonly jsonSizeMin: number;
  /** An object's fields, by escaped name. */
  readonly fields: ReadonlyMap<string, Field>;
  /** The elements of a list or the values of a map. */
  readonly element: Declaration | undefined;
}

export interface Field {
  readonly property: string;
  readonly declaration: Declaration;
}

const REQUEST_SIZE_MAX = 3 * 1024 * 1024;

/**
 * The maximum size of the value at a path from a variable, for cost estimation; undefined outside the schema. As
 * upstream, every variable is assumed to have this schema.
 */
export function sizeMaxAt(root: Declaration, path: readonly string[]): number | undefined {
  let current: Declaration | undefined = root;
  for (const part of path.slice(1)) {
    // Keys have no declared length, which upstream counts as 0.
    if (part === '@keys') {
      return current?.type.kind === 'map' ? 0 : undefined;
    }
    const isInside = part === '@items' || part === '@values';
    current = isInside ? current?.element : current?.fields.get(part)?.declaration;
  }
  return current?.sizeMax;
}

/**
 * Derives the CEL type of a schema; undefined if expressions cannot access it, such as one without a type.
 *
 * @param name the name of the object type in messages
 * @param isResource whether this is the root of a resource, whose apiVersion, kind and name are always accessible
 */
export function declareSchema(
  schema: Schema,
  name = 'object',
  isResource = schema['x-kubernetes-embedded-resource'] === true,
): Declaration | undefined {
  const declare = (more: Partial<Declaration> & Pick<Declaration, 'type'>): Declaration => ({
    schema,
    sizeMax: 0,
    jsonSizeMin: 1,
    fields: new Map(),
    element: undefined,
    ...more,
  });
  if (schema['x-kubernetes-int-or-string'] === true) {
    return declare({ type: DYN, sizeMax: bytesMax(schema.maxLength) ?? REQUEST_SIZE_MAX - 2 });
  }
  switch (isResource ? 'object' : schema.type) {
    case 'array':
      return declareList(schema, name, declare);
    case 'object':
      return typeof schema.additionalProperties === 'object'
        ? declareMap(schema, schema.additionalProperties, name, declare)
        : declareObject(isResource ? withMetadata(schema) : schema, name, declare);
    case 'string':
      return declareString(schema, declare);
    case 'boolean':
      return declare({ type: BOOL, jsonSizeMin: 4 });
    case 'number':
      return declare({ type: DOUBLE });
    case 'integer':
      return declare({ type: INT });
    default:
      return undefined;
  }
}

type Declare = (more: Partial<Declaration> & Pick<Declaration, 'type'>) => Declaration;

function declareList({ items, maxItems }: Schema, name: string, declare: Declare): Declaration | undefined {
  const element = items === undefined ? undefined : declareSchema(items, `${name}.@idx`);
  if (element === undefined) {
    return undefined;
  }
  const sizeMax = Math.max(0, Number(maxItems ?? Math.floor((REQUEST_SIZE_MAX - 2) / (element.jsonSizeMin + 1))));
  return declare({ type: listOf(element.type), element, sizeMax, jsonSizeMin: 2 });
}

function declareMap(
  { maxProperties }: Schema,
  values: Schema,
  name: string,
  declare: Declare,
): Declaration | undefined {
  const element = declareSchema(values, `${name}.@elem`);
  if (element === undefined) {
    return undefined;
  }
  const sizeMax = Math.max(0, Number(maxProperties ?? Math.floor((REQUEST_SIZE_MAX - 2) / (element.jsonSizeMin + 6))));
  return declare({ type: mapOf(STRING, element.type), element, sizeMax, jsonSizeMin: 2 });
}

function declareObject(schema: Schema, name: string, declare: Declare): Declaration {
  const fields = new Map<string, Field>();
  let jsonSizeMin = 2;
  for (const [property, inner] of Object.entries(schema.properties ?? {})) {
    const declaration = declareSchema(inner, `${name}.${property}`);
    if (declaration === undefined) {
      continue;
    }
    const escaped = escapeProperty(property);
    if (escaped !== undefined) {
      fields.set(escaped, { property, declaration });
    }
    const isAlwaysPresent = schema.required?.includes(property) === true && inner.default === undefined;
    if (isAlwaysPresent) {
      jsonSizeMin += property.length + declaration.jsonSizeMin + 4;
    }
  }
  const types = new Map<string, Type>();
  for (const [escaped, { property, declaration }] of fields) {
    types.set(escaped, declaration.type);
    // A reserved word also names its field as it is. As upstream, cost estimation knows no size under that name.
    if (isReserved(property)) {
      types.set(property, declaration.type);
    }
  }
  return declare({ type: objectType(name, types), schema, fields, jsonSizeMin });
}

const STRING_SCHEMA: Schema = { type: 'string' };

/** Adds apiVersion, kind, metadata.name and metadata.generateName, unless the schema declares them all. */
function withMetadata(schema: Schema): Schema {
  const { kind, apiVersion, metadata } = schema.properties ?? {};
  const names = [metadata?.properties?.['name'], metadata?.properties?.['generateName']];
  if ([kind, apiVersion, ...names].every((property) => property?.type === 'string')) {
    return schema;
  }
  const named: Schema = { type: 'object', properties: { name: STRING_SCHEMA, generateName: STRING_SCHEMA } };
  return {
    ...schema,
    type: 'object',
    properties: { ...schema.properties, kind: STRING_SCHEMA, apiVersion: STRING_SCHEMA, metadata: named },
  };
}

function declareString({ format, maxLength, enum: choices }: Schema, declare: Declare): Declaration {
  const lengthMax = REQUEST_SIZE_MAX - 2;
  switch (format) {
    case 'byte':
      return declare({ type: BYTES, sizeMax: Math.max(0, Number(maxLength ?? lengthMax)), jsonSizeMin: 2 });
    case 'duration':
      return declare({ type: DURATION, sizeMax: 32, jsonSizeMin: 3 });
    case 'date':
      return declare({ type: TIMESTAMP, sizeMax: 12, jsonSizeMin: 12 });
    case 'date-time':
      return declare({ type: TIMESTAMP, sizeMax: 32, jsonSizeMin: 21 });
    default: {
      const texts = choices?.filter((choice) => typeof choice === 'string') ?? [];
      const longest = texts.length === 0 ? lengthMax : texts.reduce((max, text) => Math.max(max, utf8Length(text)), 0);
      return declare({ type: STRING, sizeMax: bytesMax(maxLength) ?? longest, jsonSizeMin: 2 });
    }
  }
}

/** `maxLength` counts characters and sizes count bytes, up to four per character. */
function bytesMax(maxLength: Schema['maxLength']): number | undefined {
  return maxLength === undefined ? undefined : Math.max(0, Number(maxLength)) * 4;
}
