// JSON Schema keywords that CRDs do not support, and keywords that are only valid in certain combinations.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go,
// ValidateCustomResourceDefinitionOpenAPISchema.
import { type JSONSchemaProps, wasSent } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { validateRuleFields } from './cel-rules.ts';

type Schema = JSONSchemaProps;

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const unsupported = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const;
const listTypes = ['atomic', 'set', 'map'];
const mapTypes = ['atomic', 'granular'];
const resourceFields = new Set(['apiVersion', 'kind', 'metadata']);
const EMBEDDED = 'x-kubernetes-embedded-resource';
const PRESERVE = 'x-kubernetes-preserve-unknown-fields';

/**
 * Where a schema node is. An object stands for a place in the apiVersion, kind or metadata of a resource, and `noDefaults`
 * is the reason why defaults are forbidden there.
 */
type Level = 'root' | 'field' | { readonly noDefaults?: string };

export function validateKeywords(errors: ErrorList, schema: Schema, path: string, level: Level): void {
  validateNodeKeywords(errors, schema, path, level);
  validateListType(errors, schema, path);
  validateMapType(errors, schema, path);
  validateRuleFields(errors, schema, path);
  const childLevel = typeof level === 'object' ? level : 'field';
  const { additionalProperties, items, properties = {}, not } = schema;
  if (additionalProperties !== undefined && Object.keys(properties).length > 0 && additionalProperties !== true) {
    const detail = 'additionalProperties and properties are mutual exclusive';
    errors.push(forbidden(`${path}.additionalProperties`, detail));
  }
  if (typeof additionalProperties === 'object') {
    const noDefaults = 'inside additionalProperties applying to object metadata';
    const valuesLevel = typeof level === 'object' ? { noDefaults } : childLevel;
    validateKeywords(errors, additionalProperties, `${path}.additionalProperties`, valuesLevel);
  }
  for (const [name, property] of Object.entries(properties)) {
    validateKeywords(errors, property, `${path}.properties[${name}]`, fieldLevel(schema, name, level));
  }
  if (not !== undefined) {
    validateKeywords(errors, not, `${path}.not`, childLevel);
  }
  for (const keyword of ['allOf', 'oneOf', 'anyOf'] as const) {
    for (const [index, child] of (schema[keyword] ?? []).entries()) {
      validateKeywords(errors, child, `${path}.${keyword}[${index}]`, childLevel);
    }
  }
  if (Array.isArray(items)) {
    for (const [index, child] of items.entries()) {
      validateKeywords(errors, child, `${path}.items[${index}]`, childLevel);
    }
  } else if (items !== undefined) {
    validateKeywords(errors, items as Schema, `${path}.items`, childLevel);
  }
}

function fieldLevel(parent: Schema, name: string, level: Level): Level {
  if (typeof level === 'object') {
    return level;
  }
  if (!resourceFields.has(name)) {
    return 'field';
  }
  if (level === 'root') {
    return { noDefaults: `in top-level ${name}` };
  }
  return parent[EMBEDDED] === true ? {} : 'field';
}

function validateNodeKeywords(errors: ErrorList, schema: Schema, path: string, level: Level): void {
  const { type = '' } = schema;
  if (type !== '' && !types.includes(type)) {
    errors.push(notSupported(`${path}.type`, type, types));
  }
  if (schema.default !== undefined && schema.default !== null && typeof level === 'object' && level.noDefaults) {
    errors.push(forbidden(`${path}.default`, `must not be set ${level.noDefaults}`));
  }
  for (const keyword of unsupported) {
    const isSet = keyword === 'dependencies' ? wasSent(schema, keyword) : schema[keyword] !== undefined;
    if (isSet) {
      errors.push(forbidden(`${path}.${keyword}`, `${keyword} is not supported`));
    }
  }
  if (type === 'null') {
    errors.push(forbidden(`${path}.type`, 'type cannot be set to null, use nullable as an alternative'));
  }
  if (Array.isArray(schema.items)) {
    errors.push(forbidden(`${path}.items`, 'items must be a schema object and not an array'));
  }
  if (typeof level === 'object' && schema[EMBEDDED] === true) {
    errors.push(forbidden(`${path}.${EMBEDDED}`, 'must not be used inside of resource meta'));
  }
  if (schema.uniqueItems === true) {
    const detail = 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic';
    errors.push(forbidden(`${path}.uniqueItems`, detail));
  }
  if (schema[PRESERVE] === false) {
    errors.push(invalid(`${path}.${PRESERVE}`, false, 'must be true or undefined'));
  }
}

function validateMapType(errors: ErrorList, { 'x-kubernetes-map-type': mapType, type }: Schema, path: string): void {
  if (mapType === undefined) {
    return;
  }
  if (type !== 'object') {
    wrongType(errors, path, type, 'must be object if x-kubernetes-map-type is specified');
  }
  if (!mapTypes.includes(mapType)) {
    errors.push(notSupported(`${path}.x-kubernetes-map-type`, mapType, mapTypes));
  }
}

function wrongType(errors: ErrorList, path: string, type: string | undefined, detail: string): void {
  errors.push(type ? invalid(`${path}.type`, type, detail) : required(`${path}.type`, detail));
}

function validateListType(errors: ErrorList, schema: Schema, path: string): void {
  const listType = schema['x-kubernetes-list-type'];
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const items = Array.isArray(schema.items) ? undefined : (schema.items as Schema | undefined);
  const at = `${path}.x-kubernetes-list-type`;
  if (listType !== undefined && schema.type !== 'array') {
    wrongType(errors, path, schema.type, 'must be array if x-kubernetes-list-type is specified');
  } else if (listType === 'set' && items !== undefined) {
    validateSetItems(errors, items, `${path}.items`);
  }
  if (listType !== undefined && !listTypes.includes(listType)) {
    errors.push(notSupported(at, listType, listTypes));
  }
  if (keys.length > 0 && listType !== 'map') {
    const detail = 'must be map if x-kubernetes-list-map-keys is non-empty';
    errors.push(listType === undefined ? required(at, detail) : invalid(at, listType, detail));
  }
  if (listType === 'map') {
    validateListMapKeys(errors, keys, items, path);
  }
}

/** The items of a set are compared as a whole, so they must be atomic. */
function validateSetItems(errors: ErrorList, items: Schema, path: string): void {
  const detail = 'must be atomic as item of a list with x-kubernetes-list-type=set';
  const listType = items['x-kubernetes-list-type'];
  if (items.type === 'array' && listType !== undefined && listType !== 'atomic') {
    errors.push(invalid(`${path}.x-kubernetes-list-type`, listType, detail));
  }
  if (items.type === 'object' && items['x-kubernetes-map-type'] !== 'atomic') {
    errors.push(invalid(`${path}.x-kubernetes-map-type`, listType, detail));
  }
  if (items.nullable === true) {
    errors.push(forbidden(`${path}.nullable`, 'cannot be nullable when x-kubernetes-list-type is set'));
  }
}

function validateListMapKeys(
  errors: ErrorList,
  keys: readonly string[],
  items: Schema | undefined,
  path: string,
): void {
  const at = `${path}.x-kubernetes-list-map-keys`;
  if (keys.length === 0) {
    errors.push(required(at, 'must not be empty if x-kubernetes-list-type is map'));
  }
  if (items === undefined) {
    errors.push(required(`${path}.items`, 'must have a schema if x-kubernetes-list-type is map'));
    return;
  }
  if (items.type !== 'object') {
    const detail = "must be object if parent array's x-kubernetes-list-type is map";
    errors.push(invalid(`${path}.items.type`, items.type ?? '', detail));
    return;
  }
  const seen = new Set<string>();
  for (const key of keys) {
    const field = ownValue(items.properties, key);
    if (field === undefined) {
      errors.push(invalid(at, keys, 'entries must all be names of item properties'));
    } else if (field.type === 'array' || field.type === 'object') {
      const detail = "must be a scalar type if parent array's x-kubernetes-list-type is map";
      errors.push(invalid(`${path}.items.properties[${key}].type`, items.type, detail));
    }
    if (seen.has(key)) {
      errors.push(invalid(at, keys, 'must not contain duplicate entries'));
    }
    seen.add(key);
  }
  if (items.nullable === true) {
    errors.push(forbidden(`${path}.items.nullable`, 'cannot be nullable when x-kubernetes-list-type is map'));
  }
  for (const key of keys) {
    const field = ownValue(items.properties, key);
    if (field === undefined) {
      continue;
    }
    const isKey = 'this property is in x-kubernetes-list-map-keys, so it';
    if (field.default === undefined && items.required?.includes(key) !== true) {
      const detail = `${isKey} must have a default or be a required property`;
      errors.push(required(`${path}.items.properties[${key}].default`, detail));
    }
    if (field.nullable === true) {
      errors.push(forbidden(`${path}.items.properties[${key}].nullable`, `${isKey} cannot be nullable`));
    }
  }
}
