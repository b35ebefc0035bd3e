// JSON schema has more words than custom resources understand, and some that only fit together.
import type { JSONSchemaProps } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { type Findings, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { checkRuleWords } from './cel-rules.ts';

type Schema = JSONSchemaProps;

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const unsupported = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const;
const listTypes = ['atomic', 'set', 'map'];
const mapTypes = ['atomic', 'granular'];
const ownFields = new Set(['apiVersion', 'kind', 'metadata']);
const preserve = 'x-kubernetes-preserve-unknown-fields';

/** Where defaults make no sense, and why. */
type Place = 'root' | 'field' | { readonly noDefaults: string };

export function checkWords(findings: Findings, schema: Schema, path: string, place: Place): void {
  checkWordsOf(findings, schema, path, place);
  checkList(findings, schema, path);
  checkMap(findings, schema, path);
  checkRuleWords(findings, schema, path);
  const below = typeof place === 'object' ? place : 'field';
  const { additionalProperties, items, properties = {}, not } = schema;
  if (additionalProperties !== undefined && Object.keys(properties).length > 0 && additionalProperties !== true) {
    const detail = 'additionalProperties and properties are mutual exclusive';
    findings.push(forbidden(`${path}.additionalProperties`, detail));
  }
  if (typeof additionalProperties === 'object') {
    checkWords(findings, additionalProperties, `${path}.additionalProperties`, below);
  }
  for (const [name, property] of Object.entries(properties)) {
    const isOwn = place === 'root' && ownFields.has(name);
    checkWords(
      findings,
      property,
      `${path}.properties[${name}]`,
      isOwn ? { noDefaults: `in top-level ${name}` } : below,
    );
  }
  if (not !== undefined) checkWords(findings, not, `${path}.not`, below);
  for (const word of ['allOf', 'oneOf', 'anyOf'] as const) {
    for (const [index, one] of (schema[word] ?? []).entries())
      checkWords(findings, one, `${path}.${word}[${index}]`, below);
  }
  if (Array.isArray(items)) {
    for (const [index, one] of items.entries()) checkWords(findings, one, `${path}.items[${index}]`, below);
  } else if (items !== undefined) checkWords(findings, items as Schema, `${path}.items`, below);
}

function checkWordsOf(findings: Findings, schema: Schema, path: string, place: Place): void {
  const { type = '' } = schema;
  if (type !== '' && !types.includes(type)) findings.push(notSupported(`${path}.type`, type, types));
  if (schema.default !== undefined && schema.default !== null && typeof place === 'object') {
    findings.push(forbidden(`${path}.default`, `must not be set ${place.noDefaults}`));
  }
  for (const word of unsupported) {
    if (schema[word] !== undefined) findings.push(forbidden(`${path}.${word}`, `${word} is not supported`));
  }
  if (type === 'null') {
    findings.push(forbidden(`${path}.type`, 'type cannot be set to null, use nullable as an alternative'));
  }
  if (Array.isArray(schema.items)) {
    findings.push(forbidden(`${path}.items`, 'items must be a schema object and not an array'));
  }
  if (schema.uniqueItems === true) {
    const detail = 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic';
    findings.push(forbidden(`${path}.uniqueItems`, detail));
  }
  if (schema[preserve] === false) findings.push(invalid(`${path}.${preserve}`, false, 'must be true or undefined'));
}

function checkMap(findings: Findings, { 'x-kubernetes-map-type': mapType, type }: Schema, path: string): void {
  if (mapType === undefined) return;
  if (type !== 'object') wrongType(findings, path, type, 'must be object if x-kubernetes-map-type is specified');
  if (!mapTypes.includes(mapType)) findings.push(notSupported(`${path}.x-kubernetes-map-type`, mapType, mapTypes));
}

function wrongType(findings: Findings, path: string, type: string | undefined, detail: string): void {
  findings.push(type ? invalid(`${path}.type`, type, detail) : required(`${path}.type`, detail));
}

function checkList(findings: Findings, schema: Schema, path: string): void {
  const listType = schema['x-kubernetes-list-type'];
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const items = Array.isArray(schema.items) ? undefined : (schema.items as Schema | undefined);
  const at = `${path}.x-kubernetes-list-type`;
  if (listType !== undefined && schema.type !== 'array') {
    wrongType(findings, path, schema.type, 'must be array if x-kubernetes-list-type is specified');
  } else if (listType === 'set' && items !== undefined) checkElements(findings, items, `${path}.items`);
  if (listType !== undefined && !listTypes.includes(listType)) findings.push(notSupported(at, listType, listTypes));
  if (keys.length > 0 && listType !== 'map') {
    const detail = 'must be map if x-kubernetes-list-map-keys is non-empty';
    findings.push(listType === undefined ? required(at, detail) : invalid(at, listType, detail));
  }
  if (listType === 'map') checkKeys(findings, keys, items, path);
}

/** What is compared as a whole has one owner. */
function checkElements(findings: Findings, items: Schema, path: string): void {
  const detail = 'must be atomic as item of a list with x-kubernetes-list-type=set';
  const listType = items['x-kubernetes-list-type'];
  if (items.type === 'array' && listType !== undefined && listType !== 'atomic') {
    findings.push(invalid(`${path}.x-kubernetes-list-type`, listType, detail));
  }
  if (items.type === 'object' && items['x-kubernetes-map-type'] !== 'atomic') {
    findings.push(invalid(`${path}.x-kubernetes-map-type`, listType, detail));
  }
  if (items.nullable === true) {
    findings.push(forbidden(`${path}.nullable`, 'cannot be nullable when x-kubernetes-list-type is set'));
  }
}

function checkKeys(findings: Findings, keys: readonly string[], items: Schema | undefined, path: string): void {
  const at = `${path}.x-kubernetes-list-map-keys`;
  if (keys.length === 0) findings.push(required(at, 'must not be empty if x-kubernetes-list-type is map'));
  if (items === undefined) {
    findings.push(required(`${path}.items`, 'must have a schema if x-kubernetes-list-type is map'));
    return;
  }
  if (items.type !== 'object') {
    const detail = "must be object if parent array's x-kubernetes-list-type is map";
    findings.push(invalid(`${path}.items.type`, items.type ?? '', detail));
    return;
  }
  const seen = new Set<string>();
  for (const key of keys) {
    const field = ownValue(items.properties, key);
    if (field === undefined) findings.push(invalid(at, keys, 'entries must all be names of item properties'));
    else if (field.type === 'array' || field.type === 'object') {
      const detail = "must be a scalar type if parent array's x-kubernetes-list-type is map";
      findings.push(invalid(`${path}.items.properties[${key}].type`, items.type, detail));
    }
    if (seen.has(key)) findings.push(invalid(at, keys, 'must not contain duplicate entries'));
    seen.add(key);
  }
  if (items.nullable === true) {
    findings.push(forbidden(`${path}.items.nullable`, 'cannot be nullable when x-kubernetes-list-type is map'));
  }
  for (const key of keys) {
    const field = ownValue(items.properties, key);
    if (field === undefined) continue;
    const isKey = 'this property is in x-kubernetes-list-map-keys, so it';
    if (field.default === undefined && items.required?.includes(key) !== true) {
      const detail = `${isKey} must have a default or be a required property`;
      findings.push(required(`${path}.items.properties[${key}].default`, detail));
    }
    if (field.nullable === true) {
      findings.push(forbidden(`${path}.items.properties[${key}].nullable`, `${isKey} cannot be nullable`));
    }
  }
}
