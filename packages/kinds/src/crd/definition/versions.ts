// What a definition says of its versions beside their schemas. Upstream gathers what all versions share in a place of its
// own, and names that place in what it finds.
import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinitionVersion,
  CustomResourceSubresourceScale,
  JSONSchemaProps,
  SelectableField,
} from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { checkRequired } from '../../validation/common.ts';
import { semanticEqual } from '../../validation/equality.ts';
import { duplicate, type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { schemaSizeProblem } from './schema-size.ts';
import { checkSchema, isList } from './structural-schema.ts';

type Version = CustomResourceDefinitionVersion;

const columnTypes = ['boolean', 'date', 'integer', 'number', 'string'];
const columnFormats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

export function checkVersions(findings: Findings, versions: readonly Version[]): void {
  for (const [index, { deprecated, deprecationWarning }] of versions.entries()) {
    const path = `spec.versions[${index}].deprecationWarning`;
    for (const problem of warningProblems(deprecated === true, deprecationWarning)) {
      findings.push(invalid(path, deprecationWarning, problem));
    }
  }
  const tooLarge = schemaSizeProblem(versions.flatMap(({ schema }) => schema?.openAPIV3Schema ?? []));
  if (tooLarge !== undefined) findings.push(forbidden('spec.versions', tooLarge));
  for (const { value, path, version } of tooLarge === undefined ? placesOf(versions, 'schema', 'validation') : []) {
    const at = `${path}.openAPIV3Schema`;
    if (value?.openAPIV3Schema === undefined) {
      findings.push(required(at));
      continue;
    }
    if (version.subresources?.status !== undefined) checkRootWithStatus(findings, value.openAPIV3Schema, at);
    checkSchema(findings, value.openAPIV3Schema, at);
  }
  for (const { value, path } of placesOf(versions, 'subresources')) {
    if (value?.scale !== undefined) checkScale(findings, value.scale, `${path}.scale`);
  }
  for (const { value, path } of placesOf(versions, 'additionalPrinterColumns')) {
    for (const [index, column] of (value ?? []).entries()) checkColumn(findings, column, `${path}[${index}]`);
  }
  for (const { value, path, version } of placesOf(versions, 'selectableFields')) {
    const schema = version.schema?.openAPIV3Schema;
    if (value === undefined || schema !== undefined) checkSelectable(findings, value ?? [], schema, path);
    else {
      const detail = 'may only be set when `version.schema.openAPIV3Schema` is not included';
      findings.push(invalid(path, '', detail));
    }
  }
}

/** By Go's names. */
const rootWords = {
  description: 'Description',
  type: 'Type',
  format: 'Format',
  title: 'Title',
  maximum: 'Maximum',
  exclusiveMaximum: 'ExclusiveMaximum',
  minimum: 'Minimum',
  exclusiveMinimum: 'ExclusiveMinimum',
  maxLength: 'MaxLength',
  minLength: 'MinLength',
  pattern: 'Pattern',
  maxItems: 'MaxItems',
  minItems: 'MinItems',
  uniqueItems: 'UniqueItems',
  multipleOf: 'MultipleOf',
  required: 'Required',
  items: 'Items',
  properties: 'Properties',
  externalDocs: 'ExternalDocs',
  example: 'Example',
  'x-kubernetes-preserve-unknown-fields': 'XPreserveUnknownFields',
  'x-kubernetes-validations': 'XValidations',
} as const;

/** What stands at the root would hold for the status too, which is written by itself. */
function checkRootWithStatus(findings: Findings, schema: JSONSchemaProps, path: string): void {
  const given = Object.entries(schema).filter(([, value]) => value !== undefined && value !== false && value !== '');
  const condition = 'at the root of the schema if the status subresource is enabled';
  if (given.some(([word]) => !(word in rootWords))) {
    const detail = `only [${Object.values(rootWords).join(' ')}] fields are allowed ${condition}`;
    findings.push(invalid(path, schema, detail));
  }
  if (schema.type && schema.type !== 'object') {
    findings.push(invalid(`${path}.type`, schema.type, `only "object" is allowed as the type ${condition}`));
  }
}

interface Place<K extends keyof Version> {
  readonly value: Version[K];
  readonly path: string;
  readonly version: Version;
}

function placesOf<K extends keyof Version>(versions: readonly Version[], field: K, shared: string = field): Place<K>[] {
  const [first] = versions;
  const isShared =
    first?.[field] !== undefined && versions.every((version) => semanticEqual(version[field], first[field]));
  return isShared
    ? [{ value: first[field], path: `spec.${shared}`, version: first }]
    : versions.map((version, index) => ({ value: version[field], path: `spec.versions[${index}].${field}`, version }));
}

const WARNING_LENGTH_MAX = 256;

function warningProblems(deprecated: boolean, warning: string | undefined): readonly string[] {
  if (warning === undefined) return [];
  if (!deprecated) return ['can only be set for deprecated versions'];
  const unprintable = warning.search(/(?! )[\p{C}\p{Z}]/u);
  const printable = 'must only contain printable UTF-8 characters';
  return [
    ...(warning.length > WARNING_LENGTH_MAX ? [`must be <= ${WARNING_LENGTH_MAX} characters long`] : []),
    ...(warning === '' ? ['must not be an empty string'] : []),
    ...(unprintable === -1 ? [] : [`${printable}; non-printable character found at index ${unprintable}`]),
  ];
}

function checkColumn(findings: Findings, column: CustomResourceColumnDefinition, path: string): void {
  const { name, type, format, jsonPath } = column;
  checkRequired(findings, name, `${path}.name`);
  const types = `must be one of ${columnTypes.join(',')}`;
  if (checkRequired(findings, type, `${path}.type`, types) && !columnTypes.includes(type)) {
    findings.push(invalid(`${path}.type`, type, types));
  }
  if (format && !columnFormats.includes(format)) {
    findings.push(invalid(`${path}.format`, format, `must be one of ${columnFormats.join(',')}`));
  }
  if (checkRequired(findings, jsonPath, `${path}.JSONPath`)) checkPath(findings, jsonPath, `${path}.JSONPath`);
}

function checkPath(findings: Findings, jsonPath: string, path: string): boolean {
  if (jsonPath.startsWith('.')) return true;
  findings.push(invalid(path, jsonPath, 'must be a simple json path starting with .'));
  return false;
}

function checkScale(findings: Findings, scale: CustomResourceSubresourceScale, path: string): void {
  const check = (field: keyof CustomResourceSubresourceScale, roots: readonly string[], place: string): void => {
    const value = scale[field] ?? '';
    const at = `${path}.${field}`;
    if (!checkPath(findings, value, at) || roots.some((root) => value.startsWith(root))) return;
    findings.push(invalid(at, value, `should be a json path under ${place}`));
  };
  if (checkRequired(findings, scale.specReplicasPath, `${path}.specReplicasPath`)) {
    check('specReplicasPath', ['.spec.'], '.spec');
  }
  if (checkRequired(findings, scale.statusReplicasPath, `${path}.statusReplicasPath`)) {
    check('statusReplicasPath', ['.status.'], '.status');
  }
  if (scale.labelSelectorPath) check('labelSelectorPath', ['.spec.', '.status.'], 'either .spec or .status');
}

const SELECTABLE_MAX = 8;

function checkSelectable(
  findings: Findings,
  fields: readonly SelectableField[],
  schema: JSONSchemaProps | undefined,
  path: string,
): void {
  if (fields.length > SELECTABLE_MAX) {
    const message = `Too many: ${fields.length}: must have at most ${SELECTABLE_MAX} items`;
    findings.push({ type: 'FieldValueTooMany', field: path, message });
  }
  const seen = new Set<string>();
  for (const [index, { jsonPath }] of fields.entries()) {
    const at = `${path}[${index}].jsonPath`;
    if (!checkRequired(findings, jsonPath, at)) continue;
    const problem = selectableProblem(jsonPath, schema);
    if (problem !== undefined) findings.push(invalid(at, jsonPath, problem));
    if (seen.has(jsonPath)) findings.push(duplicate(at, jsonPath));
    seen.add(jsonPath);
  }
}

const selectableTypes: ReadonlySet<string | undefined> = new Set(['string', 'boolean', 'integer']);

function selectableProblem(jsonPath: string, schema: JSONSchemaProps | undefined): string | undefined {
  if (!/^[.[]/.test(jsonPath)) return `is an invalid path: expected [ or . but got: ${/^[^.[]*/.exec(jsonPath)}`;
  const names = jsonPath.split('.').slice(1);
  let field = schema;
  for (const name of names) {
    const isOwn = field === schema && name === 'metadata';
    field = isOwn || field === undefined || isList(field.items) ? undefined : ownValue(field.properties, name);
  }
  if (field === undefined) return 'is an invalid path: does not refer to a valid field';
  return selectableTypes.has(field.type)
    ? undefined
    : 'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.';
}
