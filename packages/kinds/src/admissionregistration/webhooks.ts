// Webhook configurations and admission policies, as they are stored and shown.
import type {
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
import { ageColumn, count, nameColumn, selectorText, text, unset } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import type { Column, Strategy } from '../strategy/strategy.ts';
import { checkLabelSelector, checkOneOf, checkRequired, checkSupported } from '../validation/common.ts';
import { duplicate, type Findings, invalid, required } from '../validation/errors.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';
import { checkReviewVersions, checkWebhookClient, knowsReviews } from '../validation/webhook-client-config.ts';
import { checkMatchConditions, checkRule, matchPolicies } from './match-rules.ts';
import { checkMutations } from './mutations.ts';
import { checkBinding, checkPolicy, checkPolicyBinding, checkValidatingPolicy } from './policies.ts';

type Webhook = MutatingWebhook | ValidatingWebhook;

const timeoutSecondsMax = 30;
const reinvocationPolicies = ['IfNeeded', 'Never'];
/** What is deleted cannot be changed. */
const changing = ['*', 'CONNECT', 'CREATE', 'UPDATE'];
const harmless = ['None', 'NoneOnDryRun'];
const sideEffects = ['None', 'NoneOnDryRun', 'Some', 'Unknown'];
const allRules: YoungRules = { noSideEffects: true, knownReviews: true, uniqueNames: true };

export const mutatingWebhookStrategy = webhookStrategy<MutatingWebhookConfiguration>();
export const validatingWebhookStrategy = webhookStrategy<ValidatingWebhookConfiguration>();

export const validatingAdmissionPolicyStrategy = strategyOf<ValidatingAdmissionPolicy>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  check: checkValidatingPolicy,
  statusKeepsMetadata: true,
  checkStatus: (findings, { status }) => {
    for (const [index, warning] of (status?.typeChecking?.expressionWarnings ?? []).entries()) {
      const at = `status.typeChecking.expressionWarnings[${index}]`;
      checkRequired(findings, warning.warning, `${at}.warning`);
      checkRequired(findings, warning.fieldRef.trim(), `${at}.fieldRef`);
    }
  },
  columns: [
    nameColumn,
    count('Validations', ({ spec }) => (spec?.validations ?? []).length),
    text('ParamKind', ({ spec }) => paramKindText(spec?.paramKind)),
    ageColumn,
  ],
});

export const validatingAdmissionPolicyBindingStrategy = strategyOf<ValidatingAdmissionPolicyBinding>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => checkPolicyBinding(findings, spec ?? {}),
  columns: bindingColumns<ValidatingAdmissionPolicyBinding>(),
});

export const mutatingAdmissionPolicyStrategy = strategyOf<MutatingAdmissionPolicy>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  check: (findings, { spec = {} }) => {
    const variables = checkPolicy(findings, spec, changing);
    if ((spec.mutations ?? []).length === 0) {
      findings.push(required('spec.mutations', 'mutations must contain at least one item'));
    }
    checkMutations(findings, spec.mutations ?? [], {
      hasParams: spec.paramKind !== undefined,
      variables: variables ?? new Map(),
    });
    checkOneOf(findings, spec.reinvocationPolicy, reinvocationPolicies, 'spec.reinvocationPolicy');
  },
  columns: [
    nameColumn,
    count('Mutations', ({ spec }) => (spec?.mutations ?? []).length),
    text('ParamKind', ({ spec }) => paramKindText(spec?.paramKind)),
    ageColumn,
  ],
});

export const mutatingAdmissionPolicyBindingStrategy = strategyOf<MutatingAdmissionPolicyBinding>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => checkBinding(findings, spec ?? {}),
  columns: bindingColumns<MutatingAdmissionPolicyBinding>(),
});

function webhookStrategy<T extends MutatingWebhookConfiguration | ValidatingWebhookConfiguration>(): Strategy<T> {
  return strategyOf<T>({
    validateName: asPrefix(dns1123Subdomain),
    allowUnqualifiedFinalizers: true,
    generation: true,
    allowUnconditionalUpdate: false,
    checkCreate: (findings, { webhooks }) => checkWebhooks(findings, webhooks ?? [], allRules),
    checkUpdate: (findings, next, old) => checkWebhooks(findings, next.webhooks ?? [], rulesKept(old.webhooks ?? [])),
    columns: [nameColumn, count('Webhooks', ({ webhooks }) => (webhooks ?? []).length), ageColumn],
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

/** Rules younger than the kind: what has been stored against them may stay as it is. */
interface YoungRules {
  readonly noSideEffects: boolean;
  readonly knownReviews: boolean;
  readonly uniqueNames: boolean;
}

function rulesKept(webhooks: readonly Webhook[]): YoungRules {
  return {
    noSideEffects: webhooks.every(({ sideEffects }) => harmless.includes(sideEffects)),
    knownReviews: webhooks.every(({ admissionReviewVersions: versions }) => !versions.length || knowsReviews(versions)),
    uniqueNames: new Set(webhooks.map(({ name }) => name)).size === webhooks.length,
  };
}

function checkWebhooks(findings: Findings, webhooks: readonly Webhook[], rules: YoungRules): void {
  const names = new Set<string>();
  for (const [index, webhook] of webhooks.entries()) {
    const at = `webhooks[${index}]`;
    checkWebhook(findings, webhook, at, rules.noSideEffects ? harmless : sideEffects);
    const versions = webhook.admissionReviewVersions;
    checkReviewVersions(findings, versions, `${at}.admissionReviewVersions`, rules.knownReviews);
    if (rules.uniqueNames && names.has(webhook.name)) findings.push(duplicate(`${at}.name`, webhook.name));
    if (webhook.name !== '') names.add(webhook.name);
  }
}

function checkWebhook(findings: Findings, webhook: Webhook, path: string, allowedEffects: readonly string[]): void {
  checkQualifiedDomain(findings, webhook.name, `${path}.name`);
  for (const [index, rule] of (webhook.rules ?? []).entries()) checkRule(findings, rule, `${path}.rules[${index}]`);
  checkSupported(findings, webhook.failurePolicy, ['Fail', 'Ignore'], `${path}.failurePolicy`);
  checkSupported(findings, webhook.matchPolicy, matchPolicies, `${path}.matchPolicy`);
  if (webhook.sideEffects === undefined) {
    findings.push(required(`${path}.sideEffects`, `must specify one of ${allowedEffects.join(', ')}`));
  }
  checkSupported(findings, webhook.sideEffects, allowedEffects, `${path}.sideEffects`);
  const seconds = webhook.timeoutSeconds;
  if (seconds !== undefined && (seconds < 1 || seconds > timeoutSecondsMax)) {
    const detail = `the timeout value must be between 1 and ${timeoutSecondsMax} seconds`;
    findings.push(invalid(`${path}.timeoutSeconds`, seconds, detail));
  }
  checkLabelSelector(findings, webhook.namespaceSelector, `${path}.namespaceSelector`);
  checkLabelSelector(findings, webhook.objectSelector, `${path}.objectSelector`);
  if ('reinvocationPolicy' in webhook) {
    checkSupported(findings, webhook.reinvocationPolicy, reinvocationPolicies, `${path}.reinvocationPolicy`);
  }
  checkWebhookClient(findings, webhook.clientConfig, `${path}.clientConfig`);
  checkMatchConditions(findings, webhook.matchConditions, `${path}.matchConditions`);
}

function checkQualifiedDomain(findings: Findings, name: string, path: string): void {
  if (!checkRequired(findings, name, path)) return;
  const messages = dns1123Subdomain(name);
  if (messages.length > 0) findings.push(invalid(path, name, messages.join(',')));
  else if (name.split('.').length < 3) {
    findings.push(invalid(path, name, 'should be a domain with at least three segments separated by dots'));
  }
}

function paramKindText(kind: ParamKind | undefined): string {
  return kind === undefined ? unset : `${kind.apiVersion ?? ''}/${kind.kind ?? ''}`;
}

function paramRefText(reference: ParamRef | undefined): string {
  if (reference?.name) return `${reference.namespace || '*'}/${reference.name}`;
  return reference?.selector === undefined ? unset : selectorText(reference.selector, '');
}
