// A CRD's schema must be structural, so that objects can be pruned and defaulted: it specifies the type of every field
// outside the logical junctors (allOf, anyOf, oneOf, not), which may only validate values.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/validation.go, ValidateStructural.
import { type JSONSchemaProps, resources } from '@wherry/api';
import { patternProblem } from '@wherry/cel';
import { ownValue } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import { isList } from '../schema/structural.ts';
import { validateExpressions } from './cel-rules.ts';
import { validateDefaults } from './defaults.ts';
import { validateKeywords } from './schema-keywords.ts';

const anyOfSchema = schemaOf(resources.customresourcedefinitions)
  .field('spec')
  .field('versions')
  .item()
  .field('schema')
  .field('openAPIV3Schema')
  .field('anyOf');

type Schema = JSONSchemaProps;
type Level = 'root' | 'item' | 'field';

const typeMissing: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};
const PRESERVE = 'x-kubernetes-preserve-unknown-fields';
const INT_OR_STRING = 'x-kubernetes-int-or-string';
const EMBEDDED = 'x-kubernetes-embedded-resource';

export function validateSchema(errors: ErrorList, schema: Schema, path: string): void {
  if (schema.nullable === true) {
    errors.push(forbidden(`${path}.nullable`, 'nullable cannot be true at the root'));
  }
  if (schema.$schema) {
    errors.push(invalid(path, '', "OpenAPIV3Schema 'schema' is not supported"));
  }
  const structural: ErrorList = [];
  validateNode(structural, schema, path, 'root');
  validateCompleteness(structural, schema, path, schema, path);
  // Defaults and CEL rules can only be validated against a structural schema.
  if (structural.length === 0) {
    validateRootDefault(structural, schema, path);
  }
  if (structural.length === 0) {
    validateDefaults(structural, schema, path);
  }
  errors.push(...structural);
  validateKeywords(errors, schema, path, 'root');
  if (structural.length === 0) {
    validateExpressions(errors, schema, path);
  }
}

/** A default for the whole resource needs apiVersion and kind. */
function validateRootDefault(errors: ErrorList, { default: defaultValue }: Schema, path: string): void {
  if (typeof defaultValue !== 'object' || defaultValue === null) {
    return;
  }
  for (const field of ['apiVersion', 'kind'] as const) {
    if (!(field in defaultValue)) {
      errors.push(required(`${path}.default.${field}`));
    }
  }
}

function validateNode(errors: ErrorList, schema: Schema, path: string, level: Level): void {
  const { additionalProperties, items, type = '' } = schema;
  if (type === 'array' && items === undefined) {
    errors.push(required(`${path}.items`, 'must be specified'));
  }
  if (items !== undefined && !isList(items)) {
    validateNode(errors, items, `${path}.items`, 'item');
  }
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    validateNode(errors, property, `${path}.properties[${name}]`, 'field');
  }
  if (typeof additionalProperties === 'object') {
    validateNode(errors, additionalProperties, `${path}.additionalProperties`, 'field');
  }
  if (additionalProperties !== undefined && level === 'root') {
    errors.push(forbidden(`${path}.additionalProperties`, 'must not be used at the root'));
  }
  validateIntOrString(errors, schema, path);
  validateValueValidations(errors, schema, path);
  validateType(errors, schema, path, level);
  if (level === 'root' || schema[EMBEDDED] === true) {
    validateResourceFields(errors, schema, path, level);
  }
}

function validateIntOrString(errors: ErrorList, schema: Schema, path: string): void {
  if (schema[INT_OR_STRING] !== true) {
    return;
  }
  for (const extension of [PRESERVE, EMBEDDED] as const) {
    if (schema[extension] !== true) {
      continue;
    }
    errors.push(invalid(`${path}.${extension}`, true, 'must be false if x-kubernetes-int-or-string is true'));
  }
}

function validateType(errors: ErrorList, schema: Schema, path: string, level: Level): void {
  const { type = '' } = schema;
  const at = `${path}.type`;
  if (schema[EMBEDDED] === true) {
    if (schema.additionalProperties !== undefined) {
      const message = 'must not be used if x-kubernetes-embedded-resource is set';
      errors.push(forbidden(`${path}.additionalProperties`, message));
    }
    if (schema[PRESERVE] !== true && Object.keys(schema.properties ?? {}).length === 0) {
      const message =
        'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields';
      errors.push(required(`${path}.properties`, message));
    }
    const detail = 'must be object if x-kubernetes-embedded-resource is true';
    if (type === '') {
      errors.push(required(at, detail));
    } else if (type !== 'object') {
      errors.push(invalid(at, type, detail));
    }
  } else if (type === '' && schema[INT_OR_STRING] !== true && schema[PRESERVE] !== true) {
    errors.push(required(at, typeMissing[level]));
  }
  if (level === 'root' && type !== '' && type !== 'object') {
    errors.push(invalid(at, type, 'must be object at the root'));
  }
}

/** apiVersion, kind and metadata are implicit. At the root, a schema may only restrict `name` and `generateName`. */
function validateResourceFields(errors: ErrorList, { properties = {} }: Schema, path: string, level: Level): void {
  const types = { kind: 'string', apiVersion: 'string', metadata: 'object' } as const;
  for (const [name, type] of Object.entries(types)) {
    const property = properties[name];
    if (property === undefined || property.type === type) {
      continue;
    }
    errors.push(invalid(`${path}.properties[${name}].type`, property.type ?? '', `must be ${type}`));
  }
  const { metadata } = properties;
  if (metadata === undefined || level !== 'root') {
    return;
  }
  const { type: _type, default: _default, properties: fields = {}, ...others } = metadata;
  const restrictsOnlyNames = Object.keys(fields).every((name) => name === 'name' || name === 'generateName');
  if (restrictsOnlyNames && Object.keys(others).length === 0) {
    return;
  }
  const detail = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
  errors.push(forbidden(`${path}.properties[metadata]`, detail));
}

const intOrStringAnyOf: readonly Schema[] = [{ type: 'integer' }, { type: 'string' }];

function validateValueValidations(errors: ErrorList, schema: Schema, path: string): void {
  const { allOf = [], anyOf = [], oneOf = [], not, pattern } = schema;
  // These two patterns are allowed, because they spell out x-kubernetes-int-or-string.
  if (!anyOfSchema.equal(anyOf, intOrStringAnyOf)) {
    for (const [index, nested] of anyOf.entries()) {
      validateNestedSchema(errors, nested, `${path}.anyOf[${index}]`);
    }
  }
  for (const [index, nested] of allOf.entries()) {
    const { anyOf: alternatives, ...rest } = nested;
    const isIntOrString = index === 0 && anyOfSchema.equal(alternatives, intOrStringAnyOf);
    validateNestedSchema(errors, isIntOrString ? rest : nested, `${path}.allOf[${index}]`);
  }
  for (const [index, nested] of oneOf.entries()) {
    validateNestedSchema(errors, nested, `${path}.oneOf[${index}]`);
  }
  if (not !== undefined) {
    validateNestedSchema(errors, not, `${path}.not`);
  }
  const problem = pattern === undefined ? undefined : patternProblem(pattern);
  if (problem !== undefined) {
    const detail = `must be a valid regular expression, but isn't: ${problem}`;
    errors.push(invalid(`${path}.pattern`, pattern, detail));
  }
}

/** The keywords that are forbidden inside a junctor, each with the state that upstream's message demands. */
const structuralKeywords = {
  type: 'empty',
  additionalProperties: 'undefined',
  default: 'undefined',
  title: 'empty',
  description: 'empty',
  nullable: 'false',
  [PRESERVE]: 'false',
  [EMBEDDED]: 'false',
  [INT_OR_STRING]: 'false',
  'x-kubernetes-list-map-keys': 'empty',
  'x-kubernetes-list-type': 'undefined',
  'x-kubernetes-map-type': 'undefined',
  'x-kubernetes-validations': 'empty',
} as const;

function validateNestedSchema(errors: ErrorList, schema: Schema, path: string): void {
  validateValueValidations(errors, schema, path);
  const { items, properties = {} } = schema;
  if (items !== undefined && !isList(items)) {
    validateNestedSchema(errors, items, `${path}.items`);
  }
  for (const [name, property] of Object.entries(properties)) {
    validateNestedSchema(errors, property, `${path}.properties[${name}]`);
  }
  for (const [keyword, state] of Object.entries(structuralKeywords)) {
    const value = schema[keyword as keyof typeof structuralKeywords];
    if (value === undefined || value === '' || value === false) {
      continue;
    }
    errors.push(forbidden(`${path}.${keyword}`, `must be ${state} to be structural`));
  }
  if (properties['metadata'] !== undefined) {
    errors.push(forbidden(`${path}.properties[metadata]`, 'must not be specified in a nested context'));
  }
}

/**
 * Each field or item that a junctor names must also be specified outside the junctors. As upstream, this holds only for
 * the junctors at the root.
 * @param structure the node outside the junctors that stands for the same value as `nested`
 */
function validateCompleteness(errors: ErrorList, nested: Schema, at: string, structure: Schema, path: string): void {
  const validate = (inner: Schema, innerAt: string, specified: Schema['items'], step: string): void => {
    if (specified === undefined) {
      errors.push(required(path + step, `because it is defined in ${innerAt}`));
    } else if (!isList(specified)) {
      validateCompleteness(errors, inner, innerAt, specified, path + step);
    }
  };
  if (nested.not !== undefined) {
    validate(nested.not, `${at}.not`, structure, '');
  }
  for (const keyword of ['allOf', 'anyOf', 'oneOf'] as const) {
    for (const [index, inner] of (nested[keyword] ?? []).entries()) {
      validate(inner, `${at}.${keyword}[${index}]`, structure, '');
    }
  }
  if (nested === structure) {
    return;
  }
  const { items, properties = {} } = nested;
  if (items !== undefined && !isList(items)) {
    validate(items, `${at}.items`, structure.items, '.items');
  }
  for (const [name, property] of Object.entries(properties)) {
    const step = `.properties[${name}]`;
    validate(property, at + step, ownValue(structure.properties, name), step);
  }
}
