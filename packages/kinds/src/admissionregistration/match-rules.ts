// Which requests a webhook or an admission policy wants to see.
import type { MatchCondition, MatchResources, NamedRuleWithOperations, RuleWithOperations } from '@wherry/api';
import {
  checkLabelSelector,
  checkName,
  checkQualifiedName,
  checkRequired,
  checkSupported,
} from '../validation/common.ts';
import { duplicate, type Findings, invalid, notSupported, required, tooMany } from '../validation/errors.ts';
import { pathSegment } from '../validation/names.ts';
import { checkConditionExpression } from './expressions.ts';

export const matchPolicies = ['Equivalent', 'Exact'];

const operations = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];
const scopes = ['*', 'Cluster', 'Namespaced'];
const conditionsMax = 64;

export function checkMatchResources(findings: Findings, match: MatchResources, path: string): void {
  checkSupported(findings, match.matchPolicy, matchPolicies, `${path}.matchPolicy`);
  if (match.namespaceSelector === undefined) findings.push(required(`${path}.namespaceSelector`, ''));
  checkLabelSelector(findings, match.namespaceSelector, `${path}.namespaceSelector`);
  if (match.objectSelector === undefined) findings.push(required(`${path}.objectSelector`, ''));
  checkLabelSelector(findings, match.objectSelector, `${path}.objectSelector`);
  for (const field of ['resourceRules', 'excludeResourceRules'] as const) {
    for (const [index, rule] of (match[field] ?? []).entries()) {
      checkNamedRule(findings, rule, `${path}.${field}[${index}]`);
    }
  }
}

export function checkMatchConditions(
  findings: Findings,
  conditions: readonly MatchCondition[] | undefined,
  path: string,
  hasParams = false,
): void {
  if (conditions === undefined) return;
  if (conditions.length > conditionsMax) findings.push(tooMany(path, conditions.length, conditionsMax));
  const names = new Set<string>();
  for (const [index, condition] of conditions.entries()) {
    const { expression, name } = condition;
    const at = `${path}[${index}]`;
    if (checkRequired(findings, expression.trim(), `${at}.expression`)) {
      checkConditionExpression(findings, condition, hasParams, `${at}.expression`);
    }
    if (!checkRequired(findings, name, `${at}.name`)) continue;
    checkQualifiedName(findings, name, `${at}.name`);
    if (names.has(name)) findings.push(duplicate(`${at}.name`, name));
    names.add(name);
  }
}

export function checkRule(findings: Findings, rule: RuleWithOperations, path: string): void {
  checkList(findings, rule.operations, `${path}.operations`, 'operations');
  for (const [index, operation] of (rule.operations ?? []).entries()) {
    if (operations.includes(operation)) continue;
    findings.push(notSupported(`${path}.operations[${index}]`, operation, operations));
  }
  checkList(findings, rule.apiGroups, `${path}.apiGroups`, 'API groups');
  checkList(findings, rule.apiVersions, `${path}.apiVersions`, 'API versions');
  for (const [index, version] of (rule.apiVersions ?? []).entries()) {
    if (version === '') findings.push(required(`${path}.apiVersions[${index}]`, ''));
  }
  checkResources(findings, rule.resources ?? [], `${path}.resources`);
  checkSupported(findings, rule.scope, scopes, `${path}.scope`);
}

function checkNamedRule(findings: Findings, rule: NamedRuleWithOperations, path: string): void {
  const names = rule.resourceNames ?? [];
  for (const [index, name] of names.entries()) {
    const at = `${path}.resourceNames[${index}]`;
    checkName(findings, pathSegment, name, at);
    if (names.indexOf(name) < index) findings.push(duplicate(at, name));
  }
  checkRule(findings, rule, path);
}

/** Something, and nothing beside '*'. */
function checkList(findings: Findings, list: readonly string[] | undefined, path: string, plural: string): void {
  if (list === undefined || list.length === 0) findings.push(required(path, ''));
  else if (list.length > 1 && list.includes('*')) {
    findings.push(invalid(path, list, `if '*' is present, must not specify other ${plural}`));
  }
}

// Resources come as `pods`, `pods/log`, `pods/*`, `*/log`, `*` and `*/*`: none may say what another has said.
function checkResources(findings: Findings, resources: readonly string[], path: string): void {
  if (resources.length === 0) findings.push(required(path, ''));
  const wholes = new Set<string>();
  const everywhere = new Set<string>();
  for (const [index, entry] of resources.entries()) {
    const at = `${path}[${index}]`;
    if (entry === '') findings.push(required(at, ''));
    const slash = entry.indexOf('/');
    if (slash < 0) continue;
    const resource = entry.slice(0, slash);
    const subresource = entry.slice(slash + 1);
    if (wholes.has(resource)) {
      findings.push(invalid(at, entry, `if '${resource}/*' is present, must not specify ${entry}`));
    }
    if (everywhere.has(subresource)) {
      findings.push(invalid(at, entry, `if '*/${subresource}' is present, must not specify ${entry}`));
    }
    if (subresource === '*') wholes.add(resource);
    if (resource === '*') everywhere.add(subresource);
  }
  if (resources.length > 1 && resources.includes('*/*')) {
    findings.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"));
  }
  // Only the last resource without a subresource counts, as upstream has it.
  const last = resources.findLast((entry) => entry !== '' && !entry.includes('/'));
  if (resources.includes('*') && last !== '*') {
    const detail = "if '*' is present, must not specify other resources without subresources";
    findings.push(invalid(path, resources, detail));
  }
}
