// What a CustomResourceDefinition may say about its kind. The schemas themselves are looked at in structural-schema.ts.
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from '@wherry/api';
import { checkImmutable, checkOneOf, checkRequired } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, invalidWithoutValue, required } from '../../validation/errors.ts';
import { dns1035Label, dns1123Subdomain, type NameRule } from '../../validation/names.ts';
import { checkReviewVersions, checkWebhookClient } from '../../validation/webhook-client-config.ts';
import { APPROVAL_ANNOTATION, approvalOf } from './conditions.ts';
import { checkVersions } from './versions.ts';

export function checkNewDefinition(findings: Findings, definition: CustomResourceDefinition): void {
  const { metadata, spec } = definition;
  for (const field of ['generateName', 'name'] as const) {
    const name = metadata?.[field] ?? '';
    if (name === '' || name === `${spec.names.plural}.${spec.group}`) continue;
    findings.push(invalid(`metadata.${field}`, name, 'must be spec.names.plural+"."+spec.group'));
  }
  checkSpec(findings, spec);
  checkWhole(findings, definition, undefined);
}

function checkSpec(findings: Findings, spec: CustomResourceDefinitionSpec): void {
  checkGroup(findings, spec.group);
  checkOneOf(findings, spec.scope, ['Cluster', 'Namespaced'], 'spec.scope');
  checkAllVersions(findings, spec);
  for (const field of ['plural', 'singular', 'kind', 'listKind'] as const) {
    checkRequired(findings, spec.names[field], `spec.names.${field}`);
  }
  checkNames(findings, spec.names, 'spec.names');
  checkConversion(findings, spec);
}

/** What is looked at after all fields. */
function checkWhole(
  findings: Findings,
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
): void {
  const { spec, status } = definition;
  checkStoredVersions(findings, status?.storedVersions ?? [], spec.versions);
  checkApproval(findings, definition, old);
  if (spec.preserveUnknownFields === true) {
    const detail =
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead';
    findings.push(invalid('spec.preserveUnknownFields', true, detail));
  }
}

/** Groups of the Kubernetes project are defined with its consent. */
function checkApproval(
  findings: Findings,
  next: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
): void {
  const approval = approvalOf(next);
  const isRefused = approval?.reason === 'MissingAnnotation' || approval?.reason === 'InvalidAnnotation';
  if (!isRefused || (old !== undefined && approvalOf(old)?.reason === approval.reason)) return;
  const path = `metadata.annotations[${APPROVAL_ANNOTATION}]`;
  const { message = '' } = approval;
  const value = next.metadata?.annotations?.[APPROVAL_ANNOTATION] ?? '';
  findings.push(value === '' ? required(path, message) : invalid(path, value, message));
}

export function checkDefinitionUpdate(
  findings: Findings,
  next: CustomResourceDefinition,
  old: CustomResourceDefinition,
): void {
  checkSpec(findings, next.spec);
  const conditions = old.status?.conditions ?? [];
  // Once objects may have been stored, neither where they are nor what they are called can change.
  if (conditions.some(({ status, type }) => type === 'Established' && status === 'True')) {
    checkImmutable(findings, next.spec.scope, old.spec.scope, 'spec.scope');
    checkImmutable(findings, next.spec.names.kind, old.spec.names.kind, 'spec.names.kind');
  }
  checkImmutable(findings, next.spec.group, old.spec.group, 'spec.group');
  checkImmutable(findings, next.spec.names.plural, old.spec.names.plural, 'spec.names.plural');
  const authorities = authoritiesOf(next);
  if (!isPem(authorities) && isPem(authoritiesOf(old))) {
    const detail = 'unable to load root certificates: unable to parse bytes as PEM block';
    findings.push(invalid('spec.conversion.webhookClientConfig.caBundle', authorities, detail));
  }
  checkWhole(findings, next, old);
}

function authoritiesOf({ spec }: CustomResourceDefinition): string {
  return spec.conversion?.webhook?.clientConfig?.caBundle ?? '';
}

/** None are good as well. A new definition may say what it likes: somebody fills them in later. */
function isPem(authorities: string): boolean {
  return authorities === '' || atob(authorities).includes('-----BEGIN CERTIFICATE-----');
}

export function checkNames(findings: Findings, names: Partial<CustomResourceDefinitionNames>, path: string): void {
  checkJoined(findings, dns1035Label, names.plural, `${path}.plural`);
  checkJoined(findings, dns1035Label, names.singular, `${path}.singular`);
  for (const field of ['kind', 'listKind'] as const) {
    const value = names[field] ?? '';
    const messages = value === '' ? [] : dns1035Label(value.toLowerCase());
    if (messages.length === 0) continue;
    const detail = `may have mixed case, but should otherwise match: ${messages.join(',')}`;
    findings.push(invalid(`${path}.${field}`, value, detail));
  }
  checkLabels(findings, names.shortNames, `${path}.shortNames`);
  if (names.kind && names.kind === names.listKind) {
    findings.push(invalid(`${path}.listKind`, names.listKind, 'kind and listKind may not be the same'));
  }
  checkLabels(findings, names.categories, `${path}.categories`);
}

function checkLabels(findings: Findings, names: readonly string[] | undefined, path: string): void {
  for (const [index, name] of (names ?? []).entries()) {
    const messages = dns1035Label(name);
    if (messages.length > 0) findings.push(invalid(`${path}[${index}]`, name, messages.join(',')));
  }
}

function checkGroup(findings: Findings, group: string): void {
  if (!checkRequired(findings, group, 'spec.group')) return;
  if (!checkJoined(findings, dns1123Subdomain, group, 'spec.group') || group.includes('.')) return;
  findings.push(invalid('spec.group', group, 'should be a domain with at least one dot'));
}

function checkAllVersions(findings: Findings, spec: CustomResourceDefinitionSpec): void {
  const { versions } = spec;
  checkVersions(findings, versions);
  for (const [index, { name }] of versions.entries()) {
    const messages = dns1035Label(name);
    if (messages.length > 0) findings.push(invalid(`spec.versions[${index}].name`, name, messages.join(',')));
  }
  if (new Set(versions.map(({ name }) => name)).size < versions.length) {
    findings.push(invalid('spec.versions', versions, 'must contain unique version names'));
  }
  if (versions.filter(({ storage }) => storage).length !== 1) {
    findings.push(invalid('spec.versions', versions, 'must have exactly one version marked as storage version'));
  }
  // The first one is also told as the one that definitions once had.
  const [first] = versions;
  const messages = first === undefined || first.name === '' ? [] : dns1035Label(first.name);
  if (messages.length > 0) findings.push(invalid('spec.version', first?.name, messages.join(',')));
  if (spec.preserveUnknownFields === true && versions.some(({ schema }) => hasDefaults(schema?.openAPIV3Schema))) {
    const detail = 'must be false in order to use defaults in the schema';
    findings.push(invalid('spec.preserveUnknownFields', true, detail));
  }
}

function hasDefaults(schema: JSONSchemaProps | undefined): boolean {
  if (schema === undefined) return false;
  const { default: preset, items, additionalProperties, properties = {} } = schema;
  const parts = [items, additionalProperties, ...Object.values(properties)];
  return preset !== undefined || parts.some((part) => typeof part === 'object' && hasDefaults(part as JSONSchemaProps));
}

function checkConversion(
  findings: Findings,
  { conversion, preserveUnknownFields }: CustomResourceDefinitionSpec,
): void {
  if (conversion === undefined) return;
  const path = 'spec.conversion';
  checkOneOf(findings, conversion.strategy, ['None', 'Webhook'], `${path}.strategy`);
  const { webhook } = conversion;
  // Paths name the fields as they were before v1 gathered them under `webhook`.
  const at = `${path}.webhookClientConfig`;
  if (conversion.strategy !== 'Webhook') {
    const detail = 'should not be set when strategy is not set to Webhook';
    if (webhook?.clientConfig !== undefined) findings.push(forbidden(at, detail));
    if ((webhook?.conversionReviewVersions ?? []).length > 0) {
      findings.push(forbidden(`${path}.conversionReviewVersions`, detail));
    }
    return;
  }
  if (webhook?.clientConfig === undefined) findings.push(required(at, 'required when strategy is set to Webhook'));
  else checkWebhookClient(findings, webhook.clientConfig, at);
  if (preserveUnknownFields === true) {
    const detail = 'must be None if spec.preserveUnknownFields is true';
    findings.push(invalid(`${path}.strategy`, conversion.strategy, detail));
  }
  const reviews = webhook?.conversionReviewVersions ?? [];
  if (reviews.length === 0) findings.push(required(`${path}.conversionReviewVersions`));
  else checkReviewVersions(findings, reviews, `${path}.conversionReviewVersions`, true);
}

function checkStoredVersions(
  findings: Findings,
  stored: readonly string[],
  versions: readonly CustomResourceDefinitionVersion[],
): void {
  if (stored.length === 0) {
    findings.push(invalidWithoutValue('status.storedVersions', 'null: must have at least one stored version'));
    return;
  }
  for (const { name, storage } of versions) {
    if (!storage || stored.includes(name)) continue;
    findings.push(invalid('status.storedVersions', stored, `must have the storage version ${name}`));
  }
  for (const [index, version] of stored.entries()) {
    if (versions.some(({ name }) => name === version)) continue;
    const detail = `missing from spec.versions; ${version} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${version} and removes ${version} from status.storedVersions`;
    findings.push(invalid(`status.storedVersions[${index}]`, version, detail));
  }
}

/** Upstream tells all that is wrong with such a name in one finding. */
function checkJoined(findings: Findings, rule: NameRule, value: string | undefined, path: string): boolean {
  const messages = value === undefined || value === '' ? [] : rule(value);
  if (messages.length > 0) findings.push(invalid(path, value, messages.join(',')));
  return messages.length === 0;
}
