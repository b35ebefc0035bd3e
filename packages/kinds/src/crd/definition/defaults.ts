// Each default in a schema must be pruned and valid according to that schema.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go.
import type { JSONSchemaProps } from '@wherry/api';
import type { Json } from '@wherry/formats';
import { jsonEqual, privateCopy } from '@wherry/formats';
import { type ErrorList, invalid } from '../../validation/errors.ts';
import { compileRuleTree, validateRules } from '../schema/cel-validation.ts';
import { validateEmbeddedResources } from '../schema/extension-validation.ts';
import { SchemaCoercer } from '../schema/pruning-defaulting.ts';
import { toStructuralSchema } from '../schema/structural.ts';
import { validateValue } from '../schema/value-validation.ts';

export function validateDefaults(errors: ErrorList, schema: JSONSchemaProps, path: string): void {
  const { default: defaultValue, items, properties = {} } = schema;
  if (defaultValue !== undefined && defaultValue !== null)
    validateDefault(errors, schema, defaultValue as Json, `${path}.default`);
  if (items !== undefined && !Array.isArray(items)) validateDefaults(errors, items as JSONSchemaProps, `${path}.items`);
  for (const [name, property] of Object.entries(properties)) {
    validateDefaults(errors, property, `${path}.properties[${name}]`);
  }
}

function validateDefault(errors: ErrorList, schema: JSONSchemaProps, defaultValue: Json, path: string): void {
  const structure = toStructuralSchema(schema);
  const coercer = new SchemaCoercer('prune');
  if (!jsonEqual(coercer.value(structure, privateCopy(defaultValue)), defaultValue)) {
    errors.push(invalid(path, defaultValue, 'must not have unknown fields'));
  }
  const before = errors.length;
  validateEmbeddedResources(errors, structure, defaultValue, path);
  if (errors.length === before) validateValue(errors, structure, defaultValue, path);
  const rules = errors.length === before ? compileRuleTree(schema) : undefined;
  if (rules !== undefined) validateRules(errors, rules, defaultValue, undefined, [], path);
}
