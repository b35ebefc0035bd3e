// Matches requests against the rules of webhooks and policies.
// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/rules/rules.go.

import type { NamedRuleWithOperations } from '@wherry/api';
import type { Operation } from '../operation.ts';

/** The operation and resource version that a rule is matched against. */
export interface RuleAttributes {
  readonly operation: Operation;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string;
  readonly isNamespaced: boolean;
  readonly name: string;
}

export function ruleMatches(rule: NamedRuleWithOperations, attributes: RuleAttributes): boolean {
  const { operations, apiGroups, apiVersions, resources = [], resourceNames = [], scope = '*' } = rule;
  return (
    (scope === '*' || (scope === 'Namespaced') === attributes.isNamespaced) &&
    includes(operations, attributes.operation) &&
    includes(apiGroups, attributes.group) &&
    includes(apiVersions, attributes.version) &&
    resources.some((pattern) => resourceMatches(pattern, attributes)) &&
    (resourceNames.length === 0 || resourceNames.includes(attributes.name))
  );
}

function includes(allowed: readonly string[] = [], value: string): boolean {
  return allowed.includes('*') || allowed.includes(value);
}

/** @param pattern `pods`, `pods/log`, `pods/*`, `*`, or a star for both resource and subresource */
function resourceMatches(pattern: string, { resource, subresource }: RuleAttributes): boolean {
  const [allowed, allowedSubresource = ''] = pattern.split('/', 2);
  return (
    (allowed === '*' || allowed === resource) && (allowedSubresource === '*' || allowedSubresource === subresource)
  );
}
