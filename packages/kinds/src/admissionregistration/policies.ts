// Validation of admission policies and their bindings.
// Upstream: pkg/apis/admissionregistration/validation/validation.go, ValidateValidatingAdmissionPolicy.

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
import { declared, duplicate, type ErrorList, forbidden, invalid, required } from '../validation/errors.ts';
import {
  validateDnsSubdomain,
  validateLabelSelector,
  validateOneOf,
  validateQualifiedName,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { dns1035Label, dns1123Subdomain, pathSegment } from '../validation/names.ts';
import { expressionUses, type PolicyExpressions, type VariableTypes, validateExpression } from './expressions.ts';
import { validateMatchConditions, validateMatchResources } from './match-rules.ts';

/** The fields that validating and mutating policies share. */
interface PolicySpec
  extends Pick<
    ValidatingAdmissionPolicySpec,
    'failurePolicy' | 'matchConditions' | 'matchConstraints' | 'paramKind' | 'variables'
  > {}

const actions = ['Audit', 'Deny', 'Warn'];
const reasons = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];
const ANNOTATIONS_MAX = 20;
const ANNOTATION_LENGTH_MAX = 5 * 1024;
const lineBreak = /[\n\r]/;
const EXCLUSIVE = 'name and selector are mutually exclusive';

export function validateValidatingPolicy(errors: ErrorList, policy: ValidatingAdmissionPolicy): void {
  const spec = policy.spec ?? {};
  const variables = validatePolicy(errors, spec);
  const context = { hasParams: spec.paramKind !== undefined, variables };
  const validations = spec.validations ?? [];
  const annotations = spec.auditAnnotations ?? [];
  if (validations.length + annotations.length === 0) {
    const detail = 'validations or auditAnnotations must contain at least one item';
    errors.push(required('spec.validations', detail), required('spec.auditAnnotations', detail));
  }
  for (const [index, each] of validations.entries()) {
    validateValidation(errors, each, context, `spec.validations[${index}]`);
  }
  validateAnnotations(errors, annotations, context, policy.metadata?.name ?? '');
}

/**
 * @param operations the operations that the policy may match; all if undefined
 * @returns the types of the policy's variables; undefined if it has none
 */
export function validatePolicy(
  errors: ErrorList,
  spec: PolicySpec,
  operations?: readonly string[],
): VariableTypes | undefined {
  validateSupported(errors, spec.failurePolicy, ['Fail', 'Ignore'], 'spec.failurePolicy');
  if (spec.paramKind !== undefined) {
    validateParamKind(errors, spec.paramKind);
  }
  validateConstraints(errors, spec.matchConstraints);
  if (operations !== undefined) {
    validateOperations(errors, spec.matchConstraints, operations, 'spec.matchConstraints');
  }
  const hasParams = spec.paramKind !== undefined;
  validateMatchConditions(errors, spec.matchConditions, 'spec.matchConditions', hasParams);
  const variables = new Map<string, Type>();
  for (const [index, variable] of (spec.variables ?? []).entries()) {
    const type = validateVariable(errors, variable, { hasParams, variables }, `spec.variables[${index}]`);
    if (type !== undefined) {
      variables.set(variable.name, type);
    }
  }
  return spec.variables?.length ? variables : undefined;
}

export function validateOperations(
  errors: ErrorList,
  match: MatchResources | undefined,
  operations: readonly string[],
  path: string,
): void {
  for (const operation of (match?.resourceRules ?? []).flatMap((rule) => rule.operations ?? [])) {
    validateSupported(errors, operation, operations, `${path}.resourceRules.operations`);
  }
}

export function validatePolicyBinding(errors: ErrorList, spec: ValidatingAdmissionPolicyBindingSpec): void {
  validateBinding(errors, spec);
  const path = 'spec.validationActions';
  const chosen = spec.validationActions ?? [];
  for (const [index, action] of chosen.entries()) {
    validateSupported(errors, action, actions, `${path}[${index}]`);
    if (chosen.indexOf(action) < index) {
      errors.push(duplicate(`${path}[${index}]`, action));
    }
  }
  if (chosen.includes('Deny') && chosen.includes('Warn')) {
    const detail =
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
    errors.push(invalid(path, chosen, detail));
  }
  if (chosen.length === 0) {
    errors.push(declared(required(path)));
  }
}

export function validateBinding(
  errors: ErrorList,
  spec: Partial<Pick<ValidatingAdmissionPolicyBindingSpec, 'matchResources' | 'paramRef' | 'policyName'>>,
): void {
  if (validateRequired(errors, spec.policyName, 'spec.policyName')) {
    validateDnsSubdomain(errors, spec.policyName ?? '', 'spec.policyName');
  }
  if (spec.paramRef !== undefined) {
    validateParamRef(errors, spec.paramRef, 'spec.paramRef');
  }
  if (spec.matchResources !== undefined) {
    validateMatchResources(errors, spec.matchResources, 'spec.matchResources');
  }
}

function validateConstraints(errors: ErrorList, constraints: MatchResources | undefined): void {
  const path = 'spec.matchConstraints';
  if (constraints === undefined) {
    errors.push(required(path));
    return;
  }
  validateMatchResources(errors, constraints, path);
  // Type checking takes the expressions' types from these rules, so at least one is required.
  if ((constraints.resourceRules ?? []).length === 0) {
    errors.push(required(`${path}.resourceRules`));
  }
}

function validateParamKind(errors: ErrorList, { apiVersion = '', kind = '' }: ParamKind): void {
  const at = 'spec.paramKind.apiVersion';
  const parts = apiVersion.split('/');
  if (apiVersion === '') {
    errors.push(required(at));
  } else if (parts.length > 2) {
    errors.push(invalid(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  } else {
    const [version = '', group = ''] = parts.toReversed();
    const groupMessages = group === '' ? [] : dns1123Subdomain(group);
    if (groupMessages.length > 0) {
      errors.push(invalid(at, group, groupMessages.join(',')));
    }
    const versionMessages = dns1035Label(version);
    if (version === '') {
      errors.push(invalid(at, apiVersion, 'version must be specified'));
    } else if (versionMessages.length > 0) {
      errors.push(invalid(at, version, versionMessages.join(',')));
    }
  }
  if (!validateRequired(errors, kind, 'spec.paramKind.kind')) {
    return;
  }
  const messages = dns1035Label(kind.toLowerCase());
  if (messages.length === 0) {
    return;
  }
  const detail = `may have mixed case, but should otherwise match: ${messages.join(',')}`;
  errors.push(invalid('spec.paramKind.kind', kind, detail));
}

function validateParamRef(errors: ErrorList, reference: ParamRef, path: string): void {
  const { name = '', parameterNotFoundAction, selector } = reference;
  if (name !== '') {
    validateWith(errors, pathSegment, name, `${path}.name`);
    if (selector !== undefined) {
      errors.push(forbidden(`${path}.name`, EXCLUSIVE));
    }
  }
  validateLabelSelector(errors, selector, `${path}.selector`);
  if (selector !== undefined && name !== '') {
    errors.push(forbidden(`${path}.selector`, EXCLUSIVE));
  }
  if (selector === undefined && name === '') {
    errors.push(required(path, 'one of name or selector must be specified'));
  }
  validateOneOf(errors, parameterNotFoundAction, ['Deny', 'Allow'], `${path}.parameterNotFoundAction`);
}

/**
 * A variable can refer to the variables before it.
 * @returns its type; undefined if it has no expression, so that it is not declared
 */
function validateVariable(
  errors: ErrorList,
  { expression, name }: Variable,
  context: PolicyExpressions,
  path: string,
): Type | undefined {
  if (name.trim() === '') {
    errors.push(required(`${path}.name`, 'name is not specified'));
  } else if (!isIdentifier(name)) {
    errors.push(invalid(`${path}.name`, name, 'must be a valid CEL identifier'));
  }
  const at = `${path}.expression`;
  if (!validateRequired(errors, expression.trim(), at, 'expression is not specified')) {
    return undefined;
  }
  return validateExpression(errors, expression, expressionUses.variable, context, at);
}

function validateValidation(errors: ErrorList, validation: Validation, context: PolicyExpressions, path: string): void {
  const { expression, message = '', messageExpression = '', reason } = validation;
  if (validateRequired(errors, expression.trim(), `${path}.expression`, 'expression is not specified')) {
    validateExpression(errors, expression, expressionUses.condition, context, `${path}.expression`);
  }
  if (messageExpression.trim() !== '') {
    validateExpression(errors, messageExpression, expressionUses.message, context, `${path}.messageExpression`);
  } else if (messageExpression !== '') {
    errors.push(invalid(`${path}.messageExpression`, messageExpression, 'must be non-empty if specified'));
  }
  if (message !== '' && message.trim() === '') {
    errors.push(invalid(`${path}.message`, message, 'must be non-empty if specified'));
  } else if (lineBreak.test(message.trim())) {
    errors.push(invalid(`${path}.message`, message, 'must not contain line breaks'));
  }
  validateSupported(errors, reason, reasons, `${path}.reason`);
}

function validateAnnotations(
  errors: ErrorList,
  annotations: readonly AuditAnnotation[],
  context: PolicyExpressions,
  policyName: string,
): void {
  if (annotations.length > ANNOTATIONS_MAX) {
    const detail = `must not have more than ${ANNOTATIONS_MAX} auditAnnotations`;
    errors.push(invalid('spec.auditAnnotations', annotations, detail));
  }
  const keys = new Set<string>();
  for (const [index, { key, valueExpression }] of annotations.entries()) {
    const at = `spec.auditAnnotations[${index}]`;
    if (policyName === '') {
      errors.push(invalid(`${at}.key`, key, 'requires metadata.name be non-empty'));
    } else {
      validateQualifiedName(errors, `${policyName}/${key}`, `${at}.key`);
    }
    const length = valueExpression.trim().length;
    if (length === 0) {
      errors.push(required(`${at}.valueExpression`, 'valueExpression is not specified'));
    } else if (length > ANNOTATION_LENGTH_MAX) {
      errors.push(required(`${at}.valueExpression`, `must not exceed ${ANNOTATION_LENGTH_MAX} bytes in length`));
    } else {
      validateExpression(errors, valueExpression, expressionUses.auditAnnotation, context, `${at}.valueExpression`);
    }
    if (keys.has(key)) {
      errors.push(duplicate(`${at}.key`, key));
    }
    keys.add(key);
  }
}
