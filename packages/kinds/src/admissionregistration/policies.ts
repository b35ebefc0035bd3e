// What admission policies and their bindings may say.
import type {
  AuditAnnotation,
  MatchResources,
  ParamKind,
  ParamRef,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBindingSpec,
  ValidatingAdmissionPolicySpec,
  Validation,
  Variable,
} from '@wherry/api';
import { isIdentifier, type Type } from '@wherry/cel';
import {
  checkDnsSubdomain,
  checkLabelSelector,
  checkName,
  checkOneOf,
  checkQualifiedName,
  checkRequired,
  checkSupported,
} from '../validation/common.ts';
import { duplicate, type Findings, forbidden, invalid, required } from '../validation/errors.ts';
import { dns1035Label, dns1123Subdomain, pathSegment } from '../validation/names.ts';
import {
  checkAnnotationExpression,
  checkMessageExpression,
  checkValidationExpression,
  checkVariableExpression,
  type PolicyExpressions,
  type VariableTypes,
} from './expressions.ts';
import { checkMatchConditions, checkMatchResources } from './match-rules.ts';

/** What validating and mutating policies have in common. */
interface PolicySpec
  extends Pick<
    ValidatingAdmissionPolicySpec,
    'failurePolicy' | 'matchConditions' | 'matchConstraints' | 'paramKind' | 'variables'
  > {}

const actions = ['Audit', 'Deny', 'Warn'];
const reasons = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];
const annotationsMax = 20;
const annotationLengthMax = 5 * 1024;
const lineBreak = /[\n\r]/;
const exclusive = 'name and selector are mutually exclusive';

export function checkValidatingPolicy(findings: Findings, policy: ValidatingAdmissionPolicy): void {
  const spec = policy.spec ?? {};
  const variables = checkPolicy(findings, spec);
  const context = { hasParams: spec.paramKind !== undefined, variables };
  const validations = spec.validations ?? [];
  const annotations = spec.auditAnnotations ?? [];
  if (validations.length + annotations.length === 0) {
    const detail = 'validations or auditAnnotations must contain at least one item';
    findings.push(required('spec.validations', detail), required('spec.auditAnnotations', detail));
  }
  for (const [index, each] of validations.entries()) {
    checkValidation(findings, each, context, `spec.validations[${index}]`);
  }
  checkAnnotations(findings, annotations, context, policy.metadata?.name ?? '');
}

/**
 * @param operations those that it may be for. @default all
 * @returns the types of its variables, for the expressions that use them; nothing if it has none
 */
export function checkPolicy(
  findings: Findings,
  spec: PolicySpec,
  operations?: readonly string[],
): VariableTypes | undefined {
  checkSupported(findings, spec.failurePolicy, ['Fail', 'Ignore'], 'spec.failurePolicy');
  if (spec.paramKind !== undefined) checkParamKind(findings, spec.paramKind);
  checkConstraints(findings, spec.matchConstraints);
  if (operations !== undefined) {
    for (const operation of (spec.matchConstraints?.resourceRules ?? []).flatMap((rule) => rule.operations ?? [])) {
      checkSupported(findings, operation, operations, 'spec.matchConstraints.resourceRules.operations');
    }
  }
  const hasParams = spec.paramKind !== undefined;
  checkMatchConditions(findings, spec.matchConditions, 'spec.matchConditions', hasParams);
  const variables = new Map<string, Type>();
  for (const [index, variable] of (spec.variables ?? []).entries()) {
    const type = checkVariable(findings, variable, { hasParams, variables }, `spec.variables[${index}]`);
    if (type !== undefined) variables.set(variable.name, type);
  }
  return spec.variables?.length ? variables : undefined;
}

export function checkPolicyBinding(findings: Findings, spec: ValidatingAdmissionPolicyBindingSpec): void {
  checkBinding(findings, spec);
  const path = 'spec.validationActions';
  const chosen = spec.validationActions ?? [];
  for (const [index, action] of chosen.entries()) {
    checkSupported(findings, action, actions, `${path}[${index}]`);
    if (chosen.indexOf(action) < index) findings.push(duplicate(`${path}[${index}]`, action));
  }
  if (chosen.includes('Deny') && chosen.includes('Warn')) {
    const detail =
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
    findings.push(invalid(path, chosen, detail));
  }
  if (chosen.length === 0) findings.push(required(path, 'at least one validation action is required'));
}

export function checkBinding(
  findings: Findings,
  spec: Pick<ValidatingAdmissionPolicyBindingSpec, 'matchResources' | 'paramRef' | 'policyName'>,
): void {
  if (checkRequired(findings, spec.policyName, 'spec.policyName')) {
    checkDnsSubdomain(findings, spec.policyName ?? '', 'spec.policyName');
  }
  if (spec.paramRef !== undefined) checkParamRef(findings, spec.paramRef, 'spec.paramRef');
  if (spec.matchResources !== undefined) checkMatchResources(findings, spec.matchResources, 'spec.matchResources');
}

function checkConstraints(findings: Findings, constraints: MatchResources | undefined): void {
  const path = 'spec.matchConstraints';
  if (constraints === undefined) {
    findings.push(required(path, ''));
    return;
  }
  checkMatchResources(findings, constraints, path);
  // Without a rule nobody knows the types that expressions speak of.
  if ((constraints.resourceRules ?? []).length === 0) findings.push(required(`${path}.resourceRules`, ''));
}

function checkParamKind(findings: Findings, { apiVersion = '', kind = '' }: ParamKind): void {
  const at = 'spec.paramKind.apiVersion';
  const parts = apiVersion.split('/');
  if (apiVersion === '') findings.push(required(at, ''));
  else if (parts.length > 2) findings.push(invalid(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  else {
    const [version = '', group = ''] = parts.toReversed();
    const groupMessages = group === '' ? [] : dns1123Subdomain(group);
    if (groupMessages.length > 0) findings.push(invalid(at, group, groupMessages.join(',')));
    const versionMessages = dns1035Label(version);
    if (version === '') findings.push(invalid(at, apiVersion, 'version must be specified'));
    else if (versionMessages.length > 0) findings.push(invalid(at, version, versionMessages.join(',')));
  }
  if (!checkRequired(findings, kind, 'spec.paramKind.kind')) return;
  const messages = dns1035Label(kind.toLowerCase());
  if (messages.length === 0) return;
  const detail = `may have mixed case, but should otherwise match: ${messages.join(',')}`;
  findings.push(invalid('spec.paramKind.kind', kind, detail));
}

function checkParamRef(findings: Findings, reference: ParamRef, path: string): void {
  const { name = '', parameterNotFoundAction, selector } = reference;
  if (name !== '') {
    checkName(findings, pathSegment, name, `${path}.name`);
    if (selector !== undefined) findings.push(forbidden(`${path}.name`, exclusive));
  }
  checkLabelSelector(findings, selector, `${path}.selector`);
  if (selector !== undefined && name !== '') findings.push(forbidden(`${path}.selector`, exclusive));
  if (selector === undefined && name === '') {
    findings.push(required(path, 'one of name or selector must be specified'));
  }
  checkOneOf(findings, parameterNotFoundAction, ['Deny', 'Allow'], `${path}.parameterNotFoundAction`);
}

/** @returns its type, unless it has no expression: then others do not see it */
function checkVariable(
  findings: Findings,
  variable: Variable,
  context: PolicyExpressions,
  path: string,
): Type | undefined {
  const { expression, name } = variable;
  if (name.trim() === '') findings.push(required(`${path}.name`, 'name is not specified'));
  else if (!isIdentifier(name)) findings.push(invalid(`${path}.name`, name, 'must be a valid CEL identifier'));
  const at = `${path}.expression`;
  if (!checkRequired(findings, expression.trim(), at, 'expression is not specified')) return undefined;
  return checkVariableExpression(findings, variable, context, at);
}

function checkValidation(findings: Findings, validation: Validation, context: PolicyExpressions, path: string): void {
  const { expression, message = '', messageExpression = '', reason } = validation;
  if (checkRequired(findings, expression.trim(), `${path}.expression`, 'expression is not specified')) {
    checkValidationExpression(findings, validation, context, `${path}.expression`);
  }
  if (messageExpression.trim() !== '') {
    checkMessageExpression(findings, messageExpression, context, `${path}.messageExpression`);
  } else if (messageExpression !== '') {
    findings.push(invalid(`${path}.messageExpression`, messageExpression, 'must be non-empty if specified'));
  }
  if (message !== '' && message.trim() === '') {
    findings.push(invalid(`${path}.message`, message, 'must be non-empty if specified'));
  } else if (lineBreak.test(message.trim())) {
    findings.push(invalid(`${path}.message`, message, 'must not contain line breaks'));
  }
  checkSupported(findings, reason, reasons, `${path}.reason`);
}

function checkAnnotations(
  findings: Findings,
  annotations: readonly AuditAnnotation[],
  context: PolicyExpressions,
  policyName: string,
): void {
  if (annotations.length > annotationsMax) {
    const detail = `must not have more than ${annotationsMax} auditAnnotations`;
    findings.push(invalid('spec.auditAnnotations', annotations, detail));
  }
  const keys = new Set<string>();
  for (const [index, annotation] of annotations.entries()) {
    const { key, valueExpression } = annotation;
    const at = `spec.auditAnnotations[${index}]`;
    if (policyName === '') findings.push(invalid(`${at}.key`, key, 'requires metadata.name be non-empty'));
    else checkQualifiedName(findings, `${policyName}/${key}`, `${at}.key`);
    const length = valueExpression.trim().length;
    if (length === 0) findings.push(required(`${at}.valueExpression`, 'valueExpression is not specified'));
    else if (length > annotationLengthMax) {
      findings.push(required(`${at}.valueExpression`, `must not exceed ${annotationLengthMax} bytes in length`));
    } else checkAnnotationExpression(findings, annotation, context, `${at}.valueExpression`);
    if (keys.has(key)) findings.push(duplicate(`${at}.key`, key));
    keys.add(key);
  }
}
