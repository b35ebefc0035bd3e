// Upstream: k8s.io/apiserver/pkg/apis/apiserver/validation/validation.go, ValidateAuthorizationConfiguration.
import { isAbsolute } from 'node:path';
import { aggregateText, type FieldError, invalidValue, notSupported, required, tooMany } from '@wherry/api';
import { BOOL, type Condition, kubernetesEnvironment, listOf, mapOf, objectType, STRING } from '@wherry/cel';
import { decodeStrictFile, type Source } from '@wherry/client';
import { type Decoded, formatDuration, parseDuration } from '@wherry/formats';
import { dns1123Subdomain } from '@wherry/kinds';
import { compileField, duplicates } from './field-checks.ts';

const CONDITIONS_MAX = 64;
const TIMEOUT_MS_MAX = 30_000;
const webhookShape = {
  timeout: 'duration',
  authorizedTTL: 'duration',
  unauthorizedTTL: 'duration',
  cacheAuthorizedRequests: 'boolean',
  cacheUnauthorizedRequests: 'boolean',
  subjectAccessReviewVersion: 'string',
  matchConditionSubjectAccessReviewVersion: 'string',
  failurePolicy: 'string',
  connectionInfo: { type: 'string', kubeConfigFile: 'string' },
  matchConditions: [{ expression: 'string' }],
} as const;
const forms = [
  { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthorizationConfiguration' },
  { apiVersion: 'apiserver.config.k8s.io/v1beta1', kind: 'AuthorizationConfiguration' },
  { apiVersion: 'apiserver.config.k8s.io/v1alpha1', kind: 'AuthorizationConfiguration' },
] as const;
const fileShape = {
  authorizers: [{ type: 'string', name: 'string', webhook: webhookShape }],
} as const;

export interface WebhookSettings {
  /** The name labels the webhook's metrics. */
  readonly name: string;
  readonly kubeconfig: string;
  /** The flag or the field that names the kubeconfig, for messages. */
  readonly namedBy: string;
  readonly version: string;
  readonly timeoutMs: number;
  /** With a TTL of 0 the decision is not cached. */
  readonly authorizedTtlMs: number;
  readonly unauthorizedTtlMs: number;
  readonly onFailure: 'deny' | 'noOpinion';
  readonly conditions: readonly Condition[];
}

/** The name of a built-in authorizer, or a webhook. */
export type AuthorizerEntry = string | WebhookSettings;

const strings = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, STRING]));
const requirement = objectType('kubernetes.SelectorRequirement', {
  ...strings('key', 'operator'),
  values: listOf(STRING),
});
const selector = (name: string) => objectType(name, { rawSelector: STRING, requirements: listOf(requirement) });
const environment = kubernetesEnvironment({
  request: objectType('kubernetes.SubjectAccessReviewSpec', {
    ...strings('user', 'uid'),
    groups: listOf(STRING),
    extra: mapOf(STRING, listOf(STRING)),
    nonResourceAttributes: objectType('kubernetes.NonResourceAttributes', strings('path', 'verb')),
    resourceAttributes: objectType('kubernetes.ResourceAttributes', {
      ...strings('namespace', 'verb', 'group', 'version', 'resource', 'subresource', 'name'),
      fieldSelector: selector('kubernetes.FieldSelectorAttributes'),
      labelSelector: selector('kubernetes.LabelSelectorAttributes'),
    }),
  }),
});

/** @throws Error that names each wrong field */
export function readAuthorizationConfiguration(source: Source, file: string): readonly AuthorizerEntry[] {
  const { authorizers = [] } = decodeStrictFile(source, forms, fileShape);
  const errors: FieldError[] = [];
  if (authorizers.length === 0) {
    errors.push(required('authorizers', 'at least one authorization mode must be defined'));
  }
  const entries = authorizers.map(({ type = '', name = '', webhook }, index) => {
    const path = `authorizers[${index}]`;
    checkChoice(type, ['AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC', 'Webhook'], `${path}.type`, errors);
    const problems = dns1123Subdomain(name).join(', ');
    if (name === '') {
      errors.push(required(`${path}.name`));
    } else if (problems) {
      errors.push(invalidValue(`${path}.name`, name, `authorizer name is invalid: ${problems}`));
    }
    if (type === 'Webhook' && webhook !== undefined) {
      return { name, ...readWebhook(webhook, file, path, errors) };
    }
    if (type === 'Webhook') {
      errors.push(required(`${path}.webhook`, 'required when type=Webhook'));
    } else if (webhook) {
      errors.push(invalidValue(`${path}.webhook`, 'non-null', 'may only be specified when type=Webhook'));
    }
    return type;
  });
  for (const field of ['type', 'name'] as const) {
    const values = authorizers.map((entry) => (entry[field] === 'Webhook' ? '' : entry[field]));
    errors.push(...duplicates(values, (index) => `authorizers[${index}].${field}`));
  }
  if (errors.length > 0) {
    throw new Error(aggregateText(errors));
  }
  for (const { type = '', name } of authorizers) {
    if (type !== 'Webhook' && name !== type.toLowerCase()) {
      throw new Error(`expected name ${type.toLowerCase()} for authorizer ${type} instead of ${name}`);
    }
  }
  return entries;
}

function readWebhook(
  webhook: Decoded<typeof webhookShape>,
  file: string,
  path: string,
  errors: FieldError[],
): Omit<WebhookSettings, 'name'> {
  const { subjectAccessReviewVersion: version = '', connectionInfo = {}, matchConditions = [] } = webhook;
  const duration = (field: 'timeout' | 'authorizedTTL' | 'unauthorizedTTL', defaultMs: number): number => {
    const text = webhook[field] ?? '0';
    const at = `${path}.${field}`;
    const ms = parseDuration(text);
    if (ms === undefined) {
      errors.push(invalidValue(at, text, 'must be a duration such as 10s'));
    } else if (ms === 0 && defaultMs === 0) {
      errors.push(required(at));
    } else if (ms < 0 || (field === 'timeout' && ms > TIMEOUT_MS_MAX)) {
      errors.push(invalidValue(at, formatDuration(ms), `must be > 0s${field === 'timeout' ? ' and <= 30s' : ''}`));
    }
    return ms || defaultMs;
  };
  const timeoutMs = duration('timeout', 0);
  const authorizedMs = duration('authorizedTTL', 300_000);
  const unauthorizedMs = duration('unauthorizedTTL', 30_000);
  checkChoice(version, ['v1', 'v1beta1'], `${path}.subjectAccessReviewVersion`, errors);
  const matchVersion = webhook.matchConditionSubjectAccessReviewVersion;
  const matchPath = `${path}.matchConditionSubjectAccessReviewVersion`;
  if (matchVersion) {
    checkChoice(matchVersion, ['v1'], matchPath, errors);
  } else if (matchConditions.length > 0) {
    errors.push(required(matchPath, 'required if match conditions are specified'));
  }
  checkChoice(webhook.failurePolicy, ['NoOpinion', 'Deny'], `${path}.failurePolicy`, errors);
  // As upstream's kube-apiserver, which does not accept InClusterConfig either.
  checkChoice(connectionInfo.type, ['KubeConfigFile'], `${path}.connectionInfo.type`, errors);
  const kubeconfig = connectionInfo.kubeConfigFile ?? '';
  const filePath = `${path}.connectionInfo.kubeConfigFile`;
  if (kubeconfig === '') {
    errors.push(required(filePath));
  } else if (!isAbsolute(kubeconfig)) {
    errors.push(invalidValue(filePath, kubeconfig, 'must be an absolute path'));
  }
  const sources = matchConditions.map(({ expression }) => expression);
  const at = (index: number) => `${path}.matchConditions[${index}].expression`;
  if (sources.length > CONDITIONS_MAX) {
    errors.push(tooMany(`${path}.matchConditions`, sources.length, CONDITIONS_MAX));
  }
  errors.push(...duplicates(sources, at));
  return {
    kubeconfig,
    namedBy: `${file}: ${filePath}`,
    version,
    timeoutMs,
    authorizedTtlMs: webhook.cacheAuthorizedRequests === false ? 0 : authorizedMs,
    unauthorizedTtlMs: webhook.cacheUnauthorizedRequests === false ? 0 : unauthorizedMs,
    onFailure: webhook.failurePolicy === 'Deny' ? 'deny' : 'noOpinion',
    conditions: sources.map((source, index) => ({
      name: '',
      ...compileField(environment, source, [BOOL], at(index), errors),
    })),
  };
}

function checkChoice(value: string | undefined, choices: readonly string[], path: string, errors: FieldError[]): void {
  if (!value) {
    errors.push(required(path));
  } else if (!choices.includes(value)) {
    errors.push(notSupported(path, value, choices));
  }
}
