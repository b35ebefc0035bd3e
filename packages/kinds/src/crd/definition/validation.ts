// Validation of a CustomResourceDefinition. Its versions are in versions.ts, its schemas in structural-schema.ts.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go.

import {
  type CustomResourceDefinition,
  type CustomResourceDefinitionNames,
  type CustomResourceDefinitionSpec,
  type CustomResourceDefinitionVersion,
  type JSONSchemaProps,
  resources,
} from '@wherry/api';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, forbidden, invalid, invalidWithoutValue, required } from '../../validation/errors.ts';
import { validateImmutable, validateOneOf, validateRequired } from '../../validation/fields.ts';
import { dns1035Label, dns1123Subdomain, type NameRule } from '../../validation/names.ts';
import { validateReviewVersions, validateWebhookClientConfig } from '../../validation/webhook-client-config.ts';
import { APPROVAL_ANNOTATION, approvalCondition, caBundleProblem, isCrdConditionTrue } from './conditions.ts';
import { validateVersions } from './versions.ts';

const specSchema = schemaOf(resources.customresourcedefinitions).field('spec');
const namesSchema = specSchema.field('names');

export function validateNewDefinition(errors: ErrorList, definition: CustomResourceDefinition): void {
  const { metadata, spec } = definition;
  for (const field of ['generateName', 'name'] as const) {
    const name = metadata?.[field] ?? '';
    if (name === '' || name === `${spec.names.plural}.${spec.group}`) {
      continue;
    }
    errors.push(invalid(`metadata.${field}`, name, 'must be spec.names.plural+"."+spec.group'));
  }
  validateSpec(errors, spec, []);
  validateAfterSpec(errors, definition, undefined);
}

function validateSpec(
  errors: ErrorList,
  spec: CustomResourceDefinitionSpec,
  oldVersions: readonly CustomResourceDefinitionVersion[],
): void {
  validateGroup(errors, spec.group);
  validateOneOf(errors, spec.scope, ['Cluster', 'Namespaced'], 'spec.scope');
  validateVersions(errors, spec.versions, oldVersions);
  validateAllVersions(errors, spec);
  for (const field of ['plural', 'singular', 'kind', 'listKind'] as const) {
    validateRequired(errors, spec.names[field], `spec.names.${field}`);
  }
  validateNames(errors, spec.names, 'spec.names');
  validateConversion(errors, spec);
}

/** The validations that upstream runs after those of the spec. */
function validateAfterSpec(
  errors: ErrorList,
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
): void {
  const { spec, status } = definition;
  validateStoredVersions(errors, status?.storedVersions ?? [], spec.versions);
  validateApproval(errors, definition, old);
  if (spec.preserveUnknownFields === true && old?.spec.preserveUnknownFields !== true) {
    const detail =
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead';
    errors.push(invalid('spec.preserveUnknownFields', true, detail));
  }
}

/** A CRD in a protected group needs the approval annotation, unless it already had the same violation. */
function validateApproval(
  errors: ErrorList,
  next: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
): void {
  const approval = approvalCondition(next);
  const isUnapproved = approval?.reason === 'MissingAnnotation' || approval?.reason === 'InvalidAnnotation';
  if (!isUnapproved || (old !== undefined && approvalCondition(old)?.reason === approval.reason)) {
    return;
  }
  const path = `metadata.annotations[${APPROVAL_ANNOTATION}]`;
  const { message = '' } = approval;
  const value = next.metadata?.annotations?.[APPROVAL_ANNOTATION] ?? '';
  errors.push(value === '' ? required(path, message) : invalid(path, value, message));
}

export function validateDefinitionUpdate(
  errors: ErrorList,
  next: CustomResourceDefinition,
  old: CustomResourceDefinition,
): void {
  validateSpec(errors, next.spec, old.spec.versions);
  const isEstablished = isCrdConditionTrue(old, 'Established');
  // Once the CRD is established, objects may be stored under its scope and kind.
  if (isEstablished) {
    validateImmutable(errors, specSchema.field('scope'), next.spec.scope, old.spec.scope, 'spec.scope');
    validateImmutable(errors, namesSchema.field('kind'), next.spec.names.kind, old.spec.names.kind, 'spec.names.kind');
  }
  validateImmutable(errors, specSchema.field('group'), next.spec.group, old.spec.group, 'spec.group');
  validateImmutable(
    errors,
    namesSchema.field('plural'),
    next.spec.names.plural,
    old.spec.names.plural,
    'spec.names.plural',
  );
  // Until the CRD is established, its bundle may be a placeholder that is replaced later.
  const detail = isEstablished ? caBundleProblem(next) : undefined;
  if (detail !== undefined && caBundleProblem(old) === undefined) {
    const caBundle = next.spec.conversion?.webhook?.clientConfig?.caBundle;
    errors.push(invalid('spec.conversion.webhookClientConfig.caBundle', caBundle, detail));
  }
  validateAfterSpec(errors, next, old);
}

export function validateNames(errors: ErrorList, names: Partial<CustomResourceDefinitionNames>, path: string): void {
  validateJoined(errors, dns1035Label, names.plural, `${path}.plural`);
  validateJoined(errors, dns1035Label, names.singular, `${path}.singular`);
  for (const field of ['kind', 'listKind'] as const) {
    const value = names[field] ?? '';
    const messages = value === '' ? [] : dns1035Label(value.toLowerCase());
    if (messages.length === 0) {
      continue;
    }
    const detail = `may have mixed case, but should otherwise match: ${messages.join(',')}`;
    errors.push(invalid(`${path}.${field}`, value, detail));
  }
  validateDns1035Labels(errors, names.shortNames, `${path}.shortNames`);
  if (names.kind && names.kind === names.listKind) {
    errors.push(invalid(`${path}.listKind`, names.listKind, 'kind and listKind may not be the same'));
  }
  validateDns1035Labels(errors, names.categories, `${path}.categories`);
}

function validateDns1035Labels(errors: ErrorList, names: readonly string[] | undefined, path: string): void {
  for (const [index, name] of (names ?? []).entries()) {
    const messages = dns1035Label(name);
    if (messages.length > 0) {
      errors.push(invalid(`${path}[${index}]`, name, messages.join(',')));
    }
  }
}

function validateGroup(errors: ErrorList, group: string): void {
  if (!validateRequired(errors, group, 'spec.group')) {
    return;
  }
  if (!validateJoined(errors, dns1123Subdomain, group, 'spec.group') || group.includes('.')) {
    return;
  }
  errors.push(invalid('spec.group', group, 'should be a domain with at least one dot'));
}

function validateAllVersions(errors: ErrorList, spec: CustomResourceDefinitionSpec): void {
  const { versions } = spec;
  for (const [index, { name }] of versions.entries()) {
    const messages = dns1035Label(name);
    if (messages.length > 0) {
      errors.push(invalid(`spec.versions[${index}].name`, name, messages.join(',')));
    }
  }
  if (new Set(versions.map(({ name }) => name)).size < versions.length) {
    errors.push(invalid('spec.versions', versions, 'must contain unique version names'));
  }
  if (versions.filter(({ storage }) => storage).length !== 1) {
    errors.push(invalid('spec.versions', versions, 'must have exactly one version marked as storage version'));
  }
  // Upstream's internal type repeats the first name as `spec.version`, and validates it again.
  const [first] = versions;
  const messages = first === undefined || first.name === '' ? [] : dns1035Label(first.name);
  if (messages.length > 0) {
    errors.push(invalid('spec.version', first?.name, messages.join(',')));
  }
  if (spec.preserveUnknownFields === true && versions.some(({ schema }) => hasDefaults(schema?.openAPIV3Schema))) {
    const detail = 'must be false in order to use defaults in the schema';
    errors.push(invalid('spec.preserveUnknownFields', true, detail));
  }
}

function hasDefaults(schema: JSONSchemaProps | undefined): boolean {
  if (schema === undefined) {
    return false;
  }
  const { default: defaultValue, items, additionalProperties, properties = {} } = schema;
  const parts = [items, additionalProperties, ...Object.values(properties)];
  return (
    defaultValue !== undefined || parts.some((part) => typeof part === 'object' && hasDefaults(part as JSONSchemaProps))
  );
}

function validateConversion(
  errors: ErrorList,
  { conversion, preserveUnknownFields }: CustomResourceDefinitionSpec,
): void {
  if (conversion === undefined) {
    return;
  }
  const path = 'spec.conversion';
  validateOneOf(errors, conversion.strategy, ['None', 'Webhook'], `${path}.strategy`);
  const { webhook } = conversion;
  // The paths are those of upstream's internal type, which has no `webhook` field.
  const at = `${path}.webhookClientConfig`;
  if (conversion.strategy !== 'Webhook') {
    const detail = 'should not be set when strategy is not set to Webhook';
    if (webhook?.clientConfig !== undefined) {
      errors.push(forbidden(at, detail));
    }
    if ((webhook?.conversionReviewVersions ?? []).length > 0) {
      errors.push(forbidden(`${path}.conversionReviewVersions`, detail));
    }
    return;
  }
  if (webhook?.clientConfig === undefined) {
    errors.push(required(at, 'required when strategy is set to Webhook'));
  } else {
    validateWebhookClientConfig(errors, webhook.clientConfig, at);
  }
  if (preserveUnknownFields === true) {
    const detail = 'must be None if spec.preserveUnknownFields is true';
    errors.push(invalid(`${path}.strategy`, conversion.strategy, detail));
  }
  const reviews = webhook?.conversionReviewVersions ?? [];
  if (reviews.length === 0) {
    errors.push(required(`${path}.conversionReviewVersions`));
  } else {
    validateReviewVersions(errors, reviews, `${path}.conversionReviewVersions`, true);
  }
}

function validateStoredVersions(
  errors: ErrorList,
  stored: readonly string[],
  versions: readonly CustomResourceDefinitionVersion[],
): void {
  if (stored.length === 0) {
    errors.push(invalidWithoutValue('status.storedVersions', 'null: must have at least one stored version'));
    return;
  }
  for (const { name, storage } of versions) {
    if (!storage || stored.includes(name)) {
      continue;
    }
    errors.push(invalid('status.storedVersions', stored, `must have the storage version ${name}`));
  }
  for (const [index, version] of stored.entries()) {
    if (versions.some(({ name }) => name === version)) {
      continue;
    }
    const detail = `missing from spec.versions; ${version} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${version} and removes ${version} from status.storedVersions`;
    errors.push(invalid(`status.storedVersions[${index}]`, version, detail));
  }
}

/** Upstream joins all messages about such a name into one error. */
function validateJoined(errors: ErrorList, rule: NameRule, value: string | undefined, path: string): boolean {
  const messages = value === undefined || value === '' ? [] : rule(value);
  if (messages.length > 0) {
    errors.push(invalid(path, value, messages.join(',')));
  }
  return messages.length === 0;
}
