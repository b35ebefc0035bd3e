// Validates `spec.versions` of a CRD. Upstream's internal type moves a field that is equal in all versions to the top
// of the spec, so its errors have that path.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go,
// validateCustomResourceDefinitionVersion.
import {
  type CustomResourceColumnDefinition,
  type CustomResourceDefinitionVersion,
  type CustomResourceSubresourceScale,
  holdsSentEmpty,
  type JSONSchemaProps,
  resources,
  type SelectableField,
  sentEmptyFields,
} from '@wherry/api';
import { ownValue, utf8Length } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';
import { duplicate, type ErrorList, forbidden, invalid, required, tooMany } from '../../validation/errors.ts';
import { validateRequired } from '../../validation/fields.ts';
import { schemaSizeProblem } from './schema-size.ts';
import { validateSchema } from './structural-schema.ts';

const versionSchema = schemaOf(resources.customresourcedefinitions).field('spec').field('versions').item();

type Version = CustomResourceDefinitionVersion;

const columnTypes = ['boolean', 'date', 'integer', 'number', 'string'];
const columnFormats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

/** @param old the versions before an update. A schema that it leaves alone is not validated again. */
export function validateVersions(errors: ErrorList, versions: readonly Version[], old: readonly Version[]): void {
  for (const [index, { deprecated, deprecationWarning }] of versions.entries()) {
    const path = `spec.versions[${index}].deprecationWarning`;
    for (const problem of warningProblems(deprecated === true, deprecationWarning)) {
      errors.push(invalid(path, deprecationWarning, problem));
    }
  }
  const tooLarge = schemaSizeProblem(versions.flatMap(({ schema }) => schema?.openAPIV3Schema ?? []));
  if (tooLarge !== undefined) {
    errors.push(forbidden('spec.versions', tooLarge));
  }
  for (const { value, path, version } of tooLarge === undefined
    ? versionFields(versions, 'schema', 'validation')
    : []) {
    const at = `${path}.openAPIV3Schema`;
    if (value?.openAPIV3Schema === undefined) {
      // A CRD that was created through v1beta1 may have no schema.
      if (old.every(({ schema }) => schema?.openAPIV3Schema !== undefined)) {
        errors.push(required(at));
      }
      continue;
    }
    const users = path === 'spec.validation' ? versions : [version];
    if (users.some(({ subresources }) => subresources?.status !== undefined)) {
      validateRootWithStatus(errors, value.openAPIV3Schema, at);
    }
    const isUnchanged = old.some(
      ({ name, schema }) => name === version.name && versionSchema.field('schema').equal(schema, value),
    );
    if (!isUnchanged || holdsSentEmpty(value)) {
      validateSchema(errors, value.openAPIV3Schema, at);
    }
  }
  for (const { value, path } of versionFields(versions, 'subresources')) {
    if (value?.scale !== undefined) {
      validateScale(errors, value.scale, `${path}.scale`);
    }
  }
  for (const { value, path } of versionFields(versions, 'additionalPrinterColumns')) {
    for (const [index, column] of (value ?? []).entries()) {
      validateColumn(errors, column, `${path}[${index}]`);
    }
  }
  for (const { value, path, version } of versionFields(versions, 'selectableFields')) {
    const schema = version.schema?.openAPIV3Schema;
    if (value === undefined || schema !== undefined) {
      validateSelectable(errors, value ?? [], schema, path);
    } else {
      const detail = 'may only be set when `version.schema.openAPIV3Schema` is not included';
      errors.push(invalid(path, '', detail));
    }
  }
}

/** The keywords allowed at the root with a status subresource, with their Go names for the message. */
const rootKeywords = {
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

/** Other keywords at the root would also constrain the status, which is validated on its own. */
function validateRootWithStatus(errors: ErrorList, schema: JSONSchemaProps, path: string): void {
  const present = Object.entries(schema).filter(([, value]) => value !== undefined && value !== false && value !== '');
  const condition = 'at the root of the schema if the status subresource is enabled';
  const keywords = [...present.map(([keyword]) => keyword), ...sentEmptyFields(schema)];
  if (keywords.some((keyword) => !(keyword in rootKeywords))) {
    const detail = `only [${Object.values(rootKeywords).join(' ')}] fields are allowed ${condition}`;
    errors.push(invalid(path, schema, detail));
  }
  if (schema.type && schema.type !== 'object') {
    errors.push(invalid(`${path}.type`, schema.type, `only "object" is allowed as the type ${condition}`));
  }
}

interface VersionField<K extends keyof Version> {
  readonly value: Version[K];
  readonly path: string;
  readonly version: Version;
}

function versionFields<K extends keyof Version>(
  versions: readonly Version[],
  field: K,
  shared: string = field,
): VersionField<K>[] {
  const [first] = versions;
  const isShared =
    first?.[field] !== undefined &&
    versions.every((version) =>
      versionSchema.field<keyof CustomResourceDefinitionVersion>(field).equal(version[field], first[field]),
    );
  return isShared
    ? [{ value: first[field], path: `spec.${shared}`, version: first }]
    : versions.map((version, index) => ({ value: version[field], path: `spec.versions[${index}].${field}`, version }));
}

const WARNING_LENGTH_MAX = 256;

function warningProblems(deprecated: boolean, warning: string | undefined): readonly string[] {
  if (warning === undefined) {
    return [];
  }
  if (!deprecated) {
    return ['can only be set for deprecated versions'];
  }
  const unprintable = warning.search(/(?! )[\p{C}\p{Z}]/u);
  const printable = 'must only contain printable UTF-8 characters';
  return [
    ...(utf8Length(warning) > WARNING_LENGTH_MAX ? [`must be <= ${WARNING_LENGTH_MAX} characters long`] : []),
    ...(warning === '' ? ['must not be an empty string'] : []),
    ...(unprintable === -1 ? [] : [`${printable}; non-printable character found at index ${unprintable}`]),
  ];
}

function validateColumn(errors: ErrorList, column: CustomResourceColumnDefinition, path: string): void {
  const { name, type, format, jsonPath } = column;
  validateRequired(errors, name, `${path}.name`);
  const types = `must be one of ${columnTypes.join(',')}`;
  if (validateRequired(errors, type, `${path}.type`, types) && !columnTypes.includes(type)) {
    errors.push(invalid(`${path}.type`, type, types));
  }
  if (format && !columnFormats.includes(format)) {
    errors.push(invalid(`${path}.format`, format, `must be one of ${columnFormats.join(',')}`));
  }
  if (validateRequired(errors, jsonPath, `${path}.JSONPath`)) {
    validatePath(errors, jsonPath, `${path}.JSONPath`);
  }
}

function validatePath(errors: ErrorList, jsonPath: string, path: string): boolean {
  if (jsonPath.startsWith('.')) {
    return true;
  }
  errors.push(invalid(path, jsonPath, 'must be a simple json path starting with .'));
  return false;
}

function validateScale(errors: ErrorList, scale: CustomResourceSubresourceScale, path: string): void {
  const validate = (
    field: keyof CustomResourceSubresourceScale,
    roots: readonly string[],
    allowedRoots: string,
  ): void => {
    const value = scale[field] ?? '';
    const at = `${path}.${field}`;
    if (!validatePath(errors, value, at) || roots.some((root) => value.startsWith(root))) {
      return;
    }
    errors.push(invalid(at, value, `should be a json path under ${allowedRoots}`));
  };
  if (validateRequired(errors, scale.specReplicasPath, `${path}.specReplicasPath`)) {
    validate('specReplicasPath', ['.spec.'], '.spec');
  }
  if (validateRequired(errors, scale.statusReplicasPath, `${path}.statusReplicasPath`)) {
    validate('statusReplicasPath', ['.status.'], '.status');
  }
  if (scale.labelSelectorPath) {
    validate('labelSelectorPath', ['.spec.', '.status.'], 'either .spec or .status');
  }
}

const SELECTABLE_MAX = 8;

function validateSelectable(
  errors: ErrorList,
  fields: readonly SelectableField[],
  schema: JSONSchemaProps | undefined,
  path: string,
): void {
  const seen = new Set<string>();
  for (const [index, { jsonPath }] of fields.entries()) {
    const at = `${path}[${index}].jsonPath`;
    if (!validateRequired(errors, jsonPath, at)) {
      continue;
    }
    const field = selectedField(jsonPath, schema);
    if (typeof field === 'string') {
      errors.push(invalid(at, jsonPath, `is an invalid path: ${field}`));
      continue;
    }
    if (/^\.metadata(?:\.|$)/.test(jsonPath)) {
      errors.push(invalid(at, jsonPath, 'must not point to fields in metadata'));
    }
    if (!selectableTypes.has(field.type)) {
      const detail =
        'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.';
      errors.push(invalid(at, jsonPath, detail));
    }
    if (seen.has(jsonPath)) {
      errors.push(duplicate(at, jsonPath));
    }
    seen.add(jsonPath);
  }
  if (seen.size > SELECTABLE_MAX) {
    errors.push(tooMany(path, seen.size, SELECTABLE_MAX));
  }
}

const selectableTypes: ReadonlySet<string | undefined> = new Set(['string', 'boolean', 'integer']);

/** The schema of the field or of the map's entry, or else what is wrong with the path. */
function selectedField(jsonPath: string, schema: JSONSchemaProps | undefined): JSONSchemaProps | string {
  if (!/^[.[]/.test(jsonPath)) {
    const [firstName] = jsonPath.split(/[.[]/);
    return `expected [ or . but got: ${firstName}`;
  }
  const [dotted = '', ...bracketed] = jsonPath.split('[');
  let field = schema ?? {};
  for (const name of dotted.split('.').slice(1)) {
    const child = field.properties === undefined ? field.additionalProperties : ownValue(field.properties, name);
    if (typeof child !== 'object' || name === '') {
      return 'does not refer to a valid field';
    }
    field = child;
  }
  return bracketed.length === 0 ? field : 'array notation is not allowed';
}
