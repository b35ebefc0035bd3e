// A default has to be what its own schema allows.
import type { JSONSchemaProps } from '@wherry/api';
import type { Json } from '@wherry/formats';
import { jsonEqual, privateCopy } from '@wherry/formats';
import { type Findings, invalid } from '../../validation/errors.ts';
import { checkRules, ruledPlace } from '../schema/cel-validation.ts';
import { checkEmbedded } from '../schema/extension-validation.ts';
import { SchemaCoercer } from '../schema/pruning-defaulting.ts';
import { toStructuralSchema } from '../schema/structural.ts';
import { checkValue } from '../schema/value-validation.ts';

export function checkDefaults(findings: Findings, schema: JSONSchemaProps, path: string): void {
  const { default: preset, items, properties = {} } = schema;
  if (preset !== undefined && preset !== null) checkDefault(findings, schema, preset as Json, `${path}.default`);
  if (items !== undefined && !Array.isArray(items)) checkDefaults(findings, items as JSONSchemaProps, `${path}.items`);
  for (const [name, property] of Object.entries(properties)) {
    checkDefaults(findings, property, `${path}.properties[${name}]`);
  }
}

function checkDefault(findings: Findings, schema: JSONSchemaProps, preset: Json, path: string): void {
  const structure = toStructuralSchema(schema);
  const coercer = new SchemaCoercer('prune');
  if (!jsonEqual(coercer.value(structure, privateCopy(preset)), preset)) {
    findings.push(invalid(path, preset, 'must not have unknown fields'));
  }
  const before = findings.length;
  checkEmbedded(findings, structure, preset, path);
  if (findings.length === before) checkValue(findings, structure, preset, path);
  const rules = findings.length === before ? ruledPlace(schema) : undefined;
  if (rules !== undefined) checkRules(findings, rules, preset, undefined, [], path);
}
