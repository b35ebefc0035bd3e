// The rules and conditions that select the requests for a webhook or an admission policy.
// Upstream: pkg/apis/admissionregistration/validation/validation.go, validateMatchResources,
// validateRuleWithOperations.

import type { MatchCondition, MatchResources, NamedRuleWithOperations, RuleWithOperations } from '@wherry/api';
import { duplicate, type ErrorList, invalid, required, tooMany } from '../validation/errors.ts';
import {
  validateLabelSelector,
  validateQualifiedName,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { pathSegment } from '../validation/names.ts';
import { expressionUses, validateExpression } from './expressions.ts';

export const matchPolicies = ['Equivalent', 'Exact'];

const operations = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];
const scopes = ['*', 'Cluster', 'Namespaced'];
const CONDITIONS_MAX = 64;

export function validateMatchResources(errors: ErrorList, match: MatchResources, path: string): void {
  validateSupported(errors, match.matchPolicy, matchPolicies, `${path}.matchPolicy`);
  if (match.namespaceSelector === undefined) {
    errors.push(required(`${path}.namespaceSelector`));
  }
  validateLabelSelector(errors, match.namespaceSelector, `${path}.namespaceSelector`);
  if (match.objectSelector === undefined) {
    errors.push(required(`${path}.objectSelector`));
  }
  validateLabelSelector(errors, match.objectSelector, `${path}.objectSelector`);
  for (const field of ['resourceRules', 'excludeResourceRules'] as const) {
    for (const [index, rule] of (match[field] ?? []).entries()) {
      validateNamedRule(errors, rule, `${path}.${field}[${index}]`);
    }
  }
}

export function validateMatchConditions(
  errors: ErrorList,
  conditions: readonly MatchCondition[] | undefined,
  path: string,
  hasParams = false,
): void {
  if (conditions === undefined) {
    return;
  }
  if (conditions.length > CONDITIONS_MAX) {
    errors.push(tooMany(path, conditions.length, CONDITIONS_MAX));
  }
  const names = new Set<string>();
  // Match conditions are evaluated before a policy's variables, and cannot refer to them.
  const context = { hasParams, variables: undefined };
  for (const [index, { expression, name }] of conditions.entries()) {
    const at = `${path}[${index}]`;
    if (validateRequired(errors, expression.trim(), `${at}.expression`)) {
      validateExpression(errors, expression, expressionUses.condition, context, `${at}.expression`);
    }
    if (!validateRequired(errors, name, `${at}.name`)) {
      continue;
    }
    validateQualifiedName(errors, name, `${at}.name`);
    if (names.has(name)) {
      errors.push(duplicate(`${at}.name`, name));
    }
    names.add(name);
  }
}

export function validateRule(errors: ErrorList, rule: RuleWithOperations, path: string): void {
  validateWildcardList(errors, rule.operations, `${path}.operations`, 'operations');
  for (const [index, operation] of (rule.operations ?? []).entries()) {
    validateSupported(errors, operation, operations, `${path}.operations[${index}]`);
  }
  validateWildcardList(errors, rule.apiGroups, `${path}.apiGroups`, 'API groups');
  validateWildcardList(errors, rule.apiVersions, `${path}.apiVersions`, 'API versions');
  for (const [index, version] of (rule.apiVersions ?? []).entries()) {
    if (version === '') {
      errors.push(required(`${path}.apiVersions[${index}]`));
    }
  }
  validateResources(errors, rule.resources ?? [], `${path}.resources`);
  validateSupported(errors, rule.scope, scopes, `${path}.scope`);
}

function validateNamedRule(errors: ErrorList, rule: NamedRuleWithOperations, path: string): void {
  const names = rule.resourceNames ?? [];
  for (const [index, name] of names.entries()) {
    const at = `${path}.resourceNames[${index}]`;
    validateWith(errors, pathSegment, name, at);
    if (names.indexOf(name) < index) {
      errors.push(duplicate(at, name));
    }
  }
  validateRule(errors, rule, path);
}

/** The list is not empty, and a '*' is its only entry. */
function validateWildcardList(
  errors: ErrorList,
  list: readonly string[] | undefined,
  path: string,
  plural: string,
): void {
  if (list === undefined || list.length === 0) {
    errors.push(required(path));
  } else if (list.length > 1 && list.includes('*')) {
    errors.push(invalid(path, list, `if '*' is present, must not specify other ${plural}`));
  }
}

// Entries have the forms `pods`, `pods/log`, `pods/*`, `*/log`, `*` and `*/*`. None may overlap an earlier wildcard.
function validateResources(errors: ErrorList, resources: readonly string[], path: string): void {
  if (resources.length === 0) {
    errors.push(required(path));
  }
  const withAllSubresources = new Set<string>();
  const onAllResources = new Set<string>();
  for (const [index, entry] of resources.entries()) {
    const at = `${path}[${index}]`;
    if (entry === '') {
      errors.push(required(at));
    }
    const slash = entry.indexOf('/');
    if (slash < 0) {
      continue;
    }
    const resource = entry.slice(0, slash);
    const subresource = entry.slice(slash + 1);
    if (withAllSubresources.has(resource)) {
      errors.push(invalid(at, entry, `if '${resource}/*' is present, must not specify ${entry}`));
    }
    if (onAllResources.has(subresource)) {
      errors.push(invalid(at, entry, `if '*/${subresource}' is present, must not specify ${entry}`));
    }
    if (subresource === '*') {
      withAllSubresources.add(resource);
    }
    if (resource === '*') {
      onAllResources.add(subresource);
    }
  }
  if (resources.length > 1 && resources.includes('*/*')) {
    errors.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"));
  }
  // As upstream, only the last resource without a subresource is considered.
  const last = resources.findLast((entry) => entry !== '' && !entry.includes('/'));
  if (resources.includes('*') && last !== '*') {
    const detail = "if '*' is present, must not specify other resources without subresources";
    errors.push(invalid(path, resources, detail));
  }
}
