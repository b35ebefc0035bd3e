// Schemas of custom resources have to say the type of every field once, so that objects can be pruned and defaulted. What
// only restricts values (allOf, anyOf, oneOf, not) leaves types to the rest of the schema, and says nothing of its own.
import type { JSONSchemaProps } from '@wherry/api';
import { patternProblem } from '@wherry/cel';
import { ownValue } from '@wherry/formats';
import { semanticEqual } from '../../validation/equality.ts';
import { type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { checkExpressions } from './cel-rules.ts';
import { checkDefaults } from './defaults.ts';
import { checkWords } from './schema-keywords.ts';

type Schema = JSONSchemaProps;
type Place = 'root' | 'item' | 'field';

const typeMissing: Readonly<Record<Place, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};
const preserve = 'x-kubernetes-preserve-unknown-fields';
const intOrString = 'x-kubernetes-int-or-string';
const embedded = 'x-kubernetes-embedded-resource';

export function checkSchema(findings: Findings, schema: Schema, path: string): void {
  if (schema.nullable === true) findings.push(forbidden(`${path}.nullable`, 'nullable cannot be true at the root'));
  if (schema.$schema) findings.push(invalid(path, '', "OpenAPIV3Schema 'schema' is not supported"));
  const structural: Findings = [];
  checkNode(structural, schema, path, 'root');
  // What is not structural cannot be walked for the rest.
  if (structural.length === 0) checkRootDefault(structural, schema, path);
  if (structural.length === 0) checkDefaults(structural, schema, path);
  findings.push(...structural);
  checkWords(findings, schema, path, 'root');
  if (structural.length === 0) checkExpressions(findings, schema, path);
}

/** Whole objects have to say what they are. */
function checkRootDefault(findings: Findings, { default: preset }: Schema, path: string): void {
  if (typeof preset !== 'object' || preset === null) return;
  for (const field of ['apiVersion', 'kind'] as const) {
    if (!(field in preset)) findings.push(required(`${path}.default.${field}`));
  }
}

function checkNode(findings: Findings, schema: Schema, path: string, place: Place): void {
  const { additionalProperties, items, type = '' } = schema;
  if (type === 'array' && items === undefined) findings.push(required(`${path}.items`, 'must be specified'));
  if (items !== undefined && !isList(items)) checkNode(findings, items, `${path}.items`, 'item');
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    checkNode(findings, property, `${path}.properties[${name}]`, 'field');
  }
  if (typeof additionalProperties === 'object') {
    checkNode(findings, additionalProperties, `${path}.additionalProperties`, 'field');
  }
  if (additionalProperties !== undefined && place === 'root') {
    findings.push(forbidden(`${path}.additionalProperties`, 'must not be used at the root'));
  }
  checkMarks(findings, schema, path);
  checkConditions(findings, schema, path, schema);
  checkType(findings, schema, path, place);
  if (place === 'root' || schema[embedded] === true) checkOwnFields(findings, schema, path, place);
}

function checkMarks(findings: Findings, schema: Schema, path: string): void {
  if (schema[intOrString] !== true) return;
  for (const mark of [preserve, embedded] as const) {
    if (schema[mark] !== true) continue;
    findings.push(invalid(`${path}.${mark}`, true, 'must be false if x-kubernetes-int-or-string is true'));
  }
}

function checkType(findings: Findings, schema: Schema, path: string, place: Place): void {
  const { type = '' } = schema;
  const at = `${path}.type`;
  if (schema[embedded] === true) {
    if (schema.additionalProperties !== undefined) {
      const why = 'must not be used if x-kubernetes-embedded-resource is set';
      findings.push(forbidden(`${path}.additionalProperties`, why));
    }
    if (schema[preserve] !== true && Object.keys(schema.properties ?? {}).length === 0) {
      const why =
        'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields';
      findings.push(required(`${path}.properties`, why));
    }
    const detail = 'must be object if x-kubernetes-embedded-resource is true';
    if (type === '') findings.push(required(at, detail));
    else if (type !== 'object') findings.push(invalid(at, type, detail));
  } else if (type === '' && schema[intOrString] !== true && schema[preserve] !== true) {
    findings.push(required(at, typeMissing[place]));
  }
  if (place === 'root' && type !== '' && type !== 'object') {
    findings.push(invalid(at, type, 'must be object at the root'));
  }
}

/** What every object has is known without a schema, which may only narrow the names. */
function checkOwnFields(findings: Findings, { properties = {} }: Schema, path: string, place: Place): void {
  const types = { kind: 'string', apiVersion: 'string', metadata: 'object' } as const;
  for (const [name, type] of Object.entries(types)) {
    const given = properties[name];
    if (given === undefined || given.type === type) continue;
    findings.push(invalid(`${path}.properties[${name}].type`, given.type ?? '', `must be ${type}`));
  }
  const { metadata } = properties;
  if (metadata === undefined || place !== 'root') return;
  const { type: _type, default: _default, properties: fields = {}, ...others } = metadata;
  const isNarrow = Object.keys(fields).every((name) => name === 'name' || name === 'generateName');
  if (isNarrow && Object.keys(others).length === 0) return;
  const detail = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
  findings.push(forbidden(`${path}.properties[metadata]`, detail));
}

const numberOrText: readonly Schema[] = [{ type: 'integer' }, { type: 'string' }];

/** @param structure the part of the schema that has the types of what is restricted here */
function checkConditions(findings: Findings, schema: Schema, path: string, structure: Schema): void {
  const { allOf = [], anyOf = [], oneOf = [], not, pattern } = schema;
  // Two ways to write what x-kubernetes-int-or-string means.
  if (!semanticEqual(anyOf, numberOrText)) {
    for (const [index, one] of anyOf.entries()) checkCondition(findings, one, `${path}.anyOf[${index}]`, structure);
  }
  for (const [index, one] of allOf.entries()) {
    const { anyOf: alternatives, ...rest } = one;
    const isEither = index === 0 && semanticEqual(alternatives, numberOrText);
    checkCondition(findings, isEither ? rest : one, `${path}.allOf[${index}]`, structure);
  }
  for (const [index, one] of oneOf.entries()) checkCondition(findings, one, `${path}.oneOf[${index}]`, structure);
  if (not !== undefined) checkCondition(findings, not, `${path}.not`, structure);
  const problem = pattern === undefined ? undefined : patternProblem(pattern);
  if (problem !== undefined) {
    const detail = `must be a valid regular expression, but isn't: ${problem}`;
    findings.push(invalid(`${path}.pattern`, pattern, detail));
  }
}

/** Words that a restriction may not use, and what upstream says of each. */
const structuralWords = {
  type: 'empty',
  additionalProperties: 'undefined',
  default: 'undefined',
  title: 'empty',
  description: 'empty',
  nullable: 'false',
  [preserve]: 'false',
  [embedded]: 'false',
  [intOrString]: 'false',
  'x-kubernetes-list-map-keys': 'empty',
  'x-kubernetes-list-type': 'undefined',
  'x-kubernetes-map-type': 'undefined',
  'x-kubernetes-validations': 'empty',
} as const;

function checkCondition(findings: Findings, schema: Schema, path: string, structure: Schema | undefined): void {
  checkConditions(findings, schema, path, structure ?? {});
  const { items, properties = {} } = schema;
  if (items !== undefined && !isList(items)) {
    const inner = structure?.items;
    checkCondition(findings, items, `${path}.items`, inner === undefined || isList(inner) ? undefined : inner);
  }
  for (const [name, property] of Object.entries(properties)) {
    checkCondition(findings, property, `${path}.properties[${name}]`, ownValue(structure?.properties, name));
  }
  for (const [word, state] of Object.entries(structuralWords)) {
    const value = schema[word as keyof typeof structuralWords];
    if (value === undefined || value === '' || value === false) continue;
    findings.push(forbidden(`${path}.${word}`, `must be ${state} to be structural`));
  }
  if (properties['metadata'] !== undefined) {
    findings.push(forbidden(`${path}.properties[metadata]`, 'must not be specified in a nested context'));
  }
}

export function isList(items: Schema | readonly Schema[] | undefined): items is readonly Schema[] {
  return Array.isArray(items);
}
