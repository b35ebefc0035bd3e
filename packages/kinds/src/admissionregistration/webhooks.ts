// The strategies of webhook configurations, admission policies and their bindings.
// Upstream: pkg/apis/admissionregistration/validation/validation.go.
import type {
  LabelSelector,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  ParamKind,
  ParamRef,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
} from '@wherry/api';
import { JsonPathSyntaxError, parseJsonPath } from '@wherry/api';
import { ageColumn, count, nameColumn, text, UNSET } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import type { Column, Strategy } from '../strategy/strategy.ts';
import { validateConditions } from '../validation/conditions.ts';
import { duplicate, type ErrorList, invalid, required } from '../validation/errors.ts';
import { validateLabelSelector, validateOneOf, validateRequired, validateSupported } from '../validation/fields.ts';
import { dns1123Subdomain } from '../validation/names.ts';
import {
  hasKnownReviewVersion,
  validateReviewVersions,
  validateWebhookClientConfig,
} from '../validation/webhook-client-config.ts';
import { matchPolicies, validateMatchConditions, validateRule } from './match-rules.ts';
import { validateMutations } from './mutations.ts';
import {
  validateBinding,
  validateOperations,
  validatePolicy,
  validatePolicyBinding,
  validateValidatingPolicy,
} from './policies.ts';

type Webhook = MutatingWebhook | ValidatingWebhook;

const TIMEOUT_SECONDS_MAX = 30;
const reinvocationPolicies = ['IfNeeded', 'Never'];
/** A mutating policy cannot match DELETE, which has no object to mutate. */
const mutableOperations = ['*', 'CONNECT', 'CREATE', 'UPDATE'];
const noSideEffects = ['None', 'NoneOnDryRun'];
const sideEffects = ['None', 'NoneOnDryRun', 'Some', 'Unknown'];
const allRules: RatchetedRules = { noSideEffects: true, knownReviews: true, uniqueNames: true };

const common = {
  allowUnqualifiedFinalizers: true,
  generation: true,
  countsEmptyIn: 'webhooks',
  allowUnconditionalUpdate: false,
};

export const mutatingWebhookStrategy = webhookStrategy<MutatingWebhookConfiguration>();
export const validatingWebhookStrategy = webhookStrategy<ValidatingWebhookConfiguration>();

export const validatingAdmissionPolicyStrategy = defineStrategy<ValidatingAdmissionPolicy>({
  ...common,
  validateObject: validateValidatingPolicy,
  statusKeepsMetadata: true,
  validateStatus: (errors, { status }) => {
    for (const [index, warning] of (status?.typeChecking?.expressionWarnings ?? []).entries()) {
      const at = `status.typeChecking.expressionWarnings[${index}]`;
      validateRequired(errors, warning.warning, `${at}.warning`);
      validateFieldRef(errors, warning.fieldRef.trim(), `${at}.fieldRef`);
    }
    validateConditions(errors, status?.conditions, 'status.conditions');
  },
  columns: [
    nameColumn,
    count('Validations', ({ spec }) => (spec?.validations ?? []).length),
    text('ParamKind', ({ spec }) => paramKindText(spec?.paramKind)),
    ageColumn,
  ],
});

export const validatingAdmissionPolicyBindingStrategy = defineStrategy<ValidatingAdmissionPolicyBinding>({
  ...common,
  validateObject: (errors, { spec }) => validatePolicyBinding(errors, spec ?? {}),
  columns: bindingColumns<ValidatingAdmissionPolicyBinding>(),
});

export const mutatingAdmissionPolicyStrategy = defineStrategy<MutatingAdmissionPolicy>({
  ...common,
  validateObject: (errors, { spec = {} }) => {
    const variables = validatePolicy(errors, spec, mutableOperations);
    if ((spec.mutations ?? []).length === 0) {
      errors.push(required('spec.mutations', 'mutations must contain at least one item'));
    }
    validateMutations(errors, spec.mutations ?? [], {
      hasParams: spec.paramKind !== undefined,
      variables: variables ?? new Map(),
    });
    validateOneOf(errors, spec.reinvocationPolicy, reinvocationPolicies, 'spec.reinvocationPolicy');
  },
  columns: [
    nameColumn,
    count('Mutations', ({ spec }) => (spec?.mutations ?? []).length),
    text('ParamKind', ({ spec }) => paramKindText(spec?.paramKind)),
    ageColumn,
  ],
});

export const mutatingAdmissionPolicyBindingStrategy = defineStrategy<MutatingAdmissionPolicyBinding>({
  ...common,
  validateCreate: (errors, { spec = {} }) => {
    validateBinding(errors, spec);
    validateOperations(errors, spec.matchResources, mutableOperations, 'spec.matchResources');
  },
  validateChange: (errors, { spec = {} }, old) => {
    validateBinding(errors, spec);
    // A stored binding may match DELETE, and stays writable.
    const oldRules = old.spec?.matchResources?.resourceRules ?? [];
    if (oldRules.some(({ operations }) => operations?.includes('DELETE'))) {
      return;
    }
    validateOperations(errors, spec.matchResources, mutableOperations, 'spec.matchResources');
  },
  columns: bindingColumns<MutatingAdmissionPolicyBinding>(),
});

function webhookStrategy<T extends MutatingWebhookConfiguration | ValidatingWebhookConfiguration>(): Strategy<T> {
  return defineStrategy<T>({
    ...common,
    validateCreate: (errors, { webhooks }) => validateWebhooks(errors, webhooks ?? [], allRules),
    validateChange: (errors, next, old) =>
      validateWebhooks(errors, next.webhooks ?? [], rulesSatisfiedBy(old.webhooks ?? [])),
    warnings: ({ webhooks }) => (webhooks ?? []).flatMap(reviewRuleWarnings),
    columns: [nameColumn, count('Webhooks', ({ webhooks }) => (webhooks ?? []).length), ageColumn],
  });
}

const reviews: ReadonlySet<string> = new Set([
  'selfsubjectreviews.authentication.k8s.io',
  'tokenreviews.authentication.k8s.io',
  'localsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
  'subjectaccessreviews.authorization.k8s.io',
]);

/** No webhook is called for a review, since authentication and authorization depend on those. */
function reviewRuleWarnings({ rules = [] }: Webhook, position: number): readonly string[] {
  return rules.flatMap(({ apiGroups = [], resources = [] }, index) => {
    if (apiGroups.includes('*') || resources.includes('*')) {
      return [];
    }
    const named = new Set(apiGroups.flatMap((group) => resources.map((resource) => `${resource}.${group}`)));
    const detail = 'is excluded from admission webhooks; this rule will have no effect';
    return [...named]
      .filter((name) => reviews.has(name))
      .map((name) => `webhooks[${position}].rules[${index}]: ${name} ${detail}`);
  });
}

function bindingColumns<
  T extends MutatingAdmissionPolicyBinding | ValidatingAdmissionPolicyBinding,
>(): readonly Column<T>[] {
  return [
    nameColumn,
    text('PolicyName', ({ spec }) => spec?.policyName ?? ''),
    text('ParamRef', ({ spec }) => paramRefText(spec?.paramRef)),
    ageColumn,
  ];
}

/** Rules that were added after v1beta1. An update is exempt from each rule that the old object violates. */
interface RatchetedRules {
  readonly noSideEffects: boolean;
  readonly knownReviews: boolean;
  readonly uniqueNames: boolean;
}

function rulesSatisfiedBy(webhooks: readonly Webhook[]): RatchetedRules {
  return {
    noSideEffects: webhooks.every(({ sideEffects }) => noSideEffects.includes(sideEffects)),
    knownReviews: webhooks.every(
      ({ admissionReviewVersions: versions }) => !versions.length || hasKnownReviewVersion(versions),
    ),
    uniqueNames: new Set(webhooks.map(({ name }) => name)).size === webhooks.length,
  };
}

function validateWebhooks(errors: ErrorList, webhooks: readonly Webhook[], rules: RatchetedRules): void {
  const names = new Set<string>();
  for (const [index, webhook] of webhooks.entries()) {
    const at = `webhooks[${index}]`;
    validateWebhook(errors, webhook, at, rules.noSideEffects ? noSideEffects : sideEffects);
    const versions = webhook.admissionReviewVersions;
    validateReviewVersions(errors, versions, `${at}.admissionReviewVersions`, rules.knownReviews);
    if (rules.uniqueNames && names.has(webhook.name)) {
      errors.push(duplicate(`${at}.name`, webhook.name));
    }
    if (webhook.name !== '') {
      names.add(webhook.name);
    }
  }
}

function validateWebhook(errors: ErrorList, webhook: Webhook, path: string, allowedEffects: readonly string[]): void {
  validateQualifiedDomain(errors, webhook.name, `${path}.name`);
  for (const [index, rule] of (webhook.rules ?? []).entries()) {
    validateRule(errors, rule, `${path}.rules[${index}]`);
  }
  validateSupported(errors, webhook.failurePolicy, ['Fail', 'Ignore'], `${path}.failurePolicy`);
  validateSupported(errors, webhook.matchPolicy, matchPolicies, `${path}.matchPolicy`);
  if (webhook.sideEffects === undefined) {
    errors.push(required(`${path}.sideEffects`, `must specify one of ${allowedEffects.join(', ')}`));
  }
  validateSupported(errors, webhook.sideEffects, allowedEffects, `${path}.sideEffects`);
  const seconds = webhook.timeoutSeconds;
  if (seconds !== undefined && (seconds < 1 || seconds > TIMEOUT_SECONDS_MAX)) {
    const detail = `the timeout value must be between 1 and ${TIMEOUT_SECONDS_MAX} seconds`;
    errors.push(invalid(`${path}.timeoutSeconds`, seconds, detail));
  }
  validateLabelSelector(errors, webhook.namespaceSelector, `${path}.namespaceSelector`);
  validateLabelSelector(errors, webhook.objectSelector, `${path}.objectSelector`);
  if ('reinvocationPolicy' in webhook) {
    validateSupported(errors, webhook.reinvocationPolicy, reinvocationPolicies, `${path}.reinvocationPolicy`);
  }
  validateWebhookClientConfig(errors, webhook.clientConfig, `${path}.clientConfig`);
  validateMatchConditions(errors, webhook.matchConditions, `${path}.matchConditions`);
}

function validateQualifiedDomain(errors: ErrorList, name: string, path: string): void {
  if (!validateRequired(errors, name, path)) {
    return;
  }
  const messages = dns1123Subdomain(name);
  if (messages.length > 0) {
    errors.push(invalid(path, name, messages.join(',')));
  } else if (name.split('.').length < 3) {
    errors.push(invalid(path, name, 'should be a domain with at least three segments separated by dots'));
  }
}

function validateFieldRef(errors: ErrorList, fieldRef: string, path: string): void {
  if (!validateRequired(errors, fieldRef, path)) {
    return;
  }
  try {
    // The path usually begins with a field's name, without a dot.
    parseJsonPath(/^\w/.test(fieldRef) ? `.${fieldRef}` : fieldRef);
  } catch (error) {
    if (!(error instanceof JsonPathSyntaxError)) {
      throw error;
    }
    errors.push(invalid(path, fieldRef, `invalid JSONPath: ${error.message}`));
  }
}

function paramKindText(kind: ParamKind | undefined): string {
  return kind === undefined ? UNSET : `${kind.apiVersion ?? ''}/${kind.kind ?? ''}`;
}

function paramRefText(reference: ParamRef | undefined): string {
  if (reference?.name) {
    return `${reference.namespace || '*'}/${reference.name}`;
  }
  return reference?.selector === undefined ? UNSET : goSelectorText(reference.selector);
}

/** Upstream prints the Go struct in this column. */
function goSelectorText({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const labels = Object.keys(matchLabels)
    .sort()
    .map((key) => `${key}: ${matchLabels[key]},`);
  const requirements = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${requirements.join('')}},}`;
}
