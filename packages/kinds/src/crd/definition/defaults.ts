// Each default in a schema must be pruned and valid according to that schema.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go.
import { aggregateText, type JSONSchemaProps, type ObjectMeta } from '@wherry/api';
import type { Json, JsonObject } from '@wherry/formats';
import { privateCopy } from '@wherry/formats';
import { type ErrorList, invalid } from '../../validation/errors.ts';
import { compileRuleTree, validateRules } from '../schema/cel-validation.ts';
import {
  validateEmbeddedMetadata,
  validateEmbeddedResources,
  validateMetadata,
} from '../schema/extension-validation.ts';
import { decodeMetadata, SchemaCoercer } from '../schema/pruning-defaulting.ts';
import { toStructuralSchema } from '../schema/structural.ts';
import { validateValue } from '../schema/value-validation.ts';

/** Places a value into the metadata of an embedded resource, and returns that metadata. */
type InMetadata = (value: Json) => Json;

/** @param inMetadata undefined outside the metadata of an embedded resource */
export function validateDefaults(
  errors: ErrorList,
  schema: JSONSchemaProps,
  path: string,
  inMetadata?: InMetadata,
): void {
  const { default: defaultValue, items, properties = {} } = schema;
  if (defaultValue !== undefined && defaultValue !== null) {
    validateDefault(errors, schema, defaultValue as Json, `${path}.default`, inMetadata);
  }
  if (items !== undefined && !Array.isArray(items)) {
    const inItem: InMetadata | undefined = inMetadata && ((value) => inMetadata([value]));
    validateDefaults(errors, items as JSONSchemaProps, `${path}.items`, inItem);
  }
  for (const [name, property] of Object.entries(properties)) {
    const isMetadata = name === 'metadata' && schema['x-kubernetes-embedded-resource'] === true;
    const inField: InMetadata | undefined = inMetadata && ((value) => inMetadata({ [name]: value } as JsonObject));
    validateDefaults(errors, property, `${path}.properties[${name}]`, isMetadata ? (value) => value : inField);
  }
}

function validateDefault(
  errors: ErrorList,
  schema: JSONSchemaProps,
  defaultValue: Json,
  path: string,
  inMetadata: InMetadata | undefined,
): void {
  const structure = toStructuralSchema(schema);
  if (inMetadata === undefined) {
    const coercer = new SchemaCoercer('prune');
    coercer.value(structure, privateCopy(defaultValue));
    // Unknown fields in the metadata of an embedded resource are allowed, and dropped when the default is used.
    if (coercer.hasPruned) {
      errors.push(invalid(path, defaultValue, 'must not have unknown fields'));
    }
  }
  const before = errors.length;
  const problem = inMetadata && metadataProblem(inMetadata(privateCopy(defaultValue)));
  if (problem) {
    errors.push(invalid(path, defaultValue, `must result in valid metadata: ${problem}`));
  }
  validateEmbeddedResources(errors, structure, defaultValue, path);
  validateEmbeddedMetadata(errors, structure, defaultValue, path);
  if (errors.length === before) {
    validateValue(errors, structure, defaultValue, path);
  }
  const rules = errors.length === before ? compileRuleTree(schema) : undefined;
  if (rules === undefined) {
    return;
  }
  // A default must pass as a new value, and as one that an update leaves alone.
  validateRules(errors, rules, defaultValue, undefined, [], path);
  if (errors.length === before) {
    validateRules(errors, rules, defaultValue, defaultValue, [], path);
  }
}

/** '' if the metadata is valid. */
function metadataProblem(value: Json): string {
  const { object, error } = decodeMetadata(value);
  if (error !== undefined) {
    return `metadata: Invalid value: ${JSON.stringify(value)}: ${error}`;
  }
  const errors: ErrorList = [];
  validateMetadata(errors, object as ObjectMeta, 'metadata');
  return aggregateText(errors);
}
