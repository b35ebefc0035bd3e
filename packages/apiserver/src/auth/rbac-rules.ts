// Upstream: pkg/apis/rbac/v1/evaluation_helpers.go and
// k8s.io/component-helpers/auth/rbac/validation/policy_comparator.go.
import { type PolicyRule, quote } from '@wherry/api';
import type { AuthorizationAttributes } from './authorizer.ts';

/** Whether a rule allows a request. */
export function ruleAllows(rule: PolicyRule, attributes: AuthorizationAttributes): boolean {
  if (!attributes.isResourceRequest) {
    return matches(rule.verbs, attributes.verb) && pathMatches(rule, attributes.path);
  }
  return (
    matches(rule.verbs, attributes.verb) &&
    matches(rule.apiGroups, attributes.group) &&
    resourceMatches(rule.resources, attributes.resource, attributes.subresource) &&
    nameMatches(rule.resourceNames, attributes.name)
  );
}

function matches(allowed: readonly string[] | undefined, wanted: string): boolean {
  return allowed !== undefined && (allowed.includes(wanted) || allowed.includes('*'));
}

function resourceMatches(allowed: readonly string[] | undefined, resource: string, subresource: string): boolean {
  if (allowed === undefined) {
    return false;
  }
  if (subresource === '') {
    return matches(allowed, resource);
  }
  return matches(allowed, `${resource}/${subresource}`) || allowed.includes(`*/${subresource}`);
}

function nameMatches(allowed: readonly string[] | undefined, name: string): boolean {
  if (allowed === undefined || allowed.length === 0) {
    return true;
  }
  if (allowed.length <= NAMES_SCANNED_MAX) {
    return allowed.includes(name);
  }
  const names = nameSets.get(allowed) ?? new Set(allowed);
  nameSets.set(allowed, names);
  return names.has(name);
}

/** Longer lists are indexed: the role of the hollow nodes names thousands of users. */
const NAMES_SCANNED_MAX = 32;
const nameSets = new WeakMap<readonly string[], ReadonlySet<string>>();

function pathMatches(rule: PolicyRule, path: string): boolean {
  return (rule.nonResourceURLs ?? []).some(
    (url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.replace(/\*+$/, ''))),
  );
}

/** The rules of `wanted` that `owned` does not cover, broken down into single verbs and resources. */
export function uncovered(owned: readonly PolicyRule[], wanted: readonly PolicyRule[]): readonly PolicyRule[] {
  return wanted.flatMap((rule) => [...breakDown(rule)]).filter((part) => !owned.some((rule) => covers(rule, part)));
}

function* breakDown(rule: PolicyRule): Generator<PolicyRule> {
  const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [], verbs = [] } = rule;
  for (const group of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        const base = { verbs: [verb], apiGroups: [group], resources: [resource] };
        if (resourceNames.length === 0) {
          yield base;
        }
        for (const name of resourceNames) {
          yield { ...base, resourceNames: [name] };
        }
      }
    }
  }
  for (const url of nonResourceURLs) {
    for (const verb of verbs) {
      yield { verbs: [verb], nonResourceURLs: [url] };
    }
  }
}

/** How many single permissions the rules grant: a few kilobytes of lists can multiply to billions. */
export function permissionCount(rules: readonly PolicyRule[]): number {
  let count = 0;
  for (const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [], verbs = [] } of rules) {
    const targets = apiGroups.length * resources.length * Math.max(1, resourceNames.length) + nonResourceURLs.length;
    // Without verbs, the loops of `breakDown` still run.
    count += targets * Math.max(1, verbs.length);
  }
  return count;
}

function covers(owner: PolicyRule, part: PolicyRule): boolean {
  if (!includesAll(owner.verbs, part.verbs)) {
    return false;
  }
  if (part.nonResourceURLs !== undefined) {
    return part.nonResourceURLs.every((url) => pathMatches(owner, url));
  }
  return (
    includesAll(owner.apiGroups, part.apiGroups) &&
    (part.resources ?? []).every((resource) => coversResource(owner.resources, resource)) &&
    coversNames(owner.resourceNames ?? [], part.resourceNames ?? [])
  );
}

/** An empty list stands for all names. `*` is a name like any other. */
function coversNames(owned: readonly string[], wanted: readonly string[]): boolean {
  if (wanted.length === 0) {
    return owned.length === 0;
  }
  return wanted.every((name) => nameMatches(owned, name));
}

function includesAll(owned: readonly string[] | undefined, wanted: readonly string[] | undefined): boolean {
  return (owned ?? []).includes('*') || (wanted ?? []).every((item) => (owned ?? []).includes(item));
}

function coversResource(owned: readonly string[] | undefined, resource: string): boolean {
  const slash = resource.indexOf('/');
  return (owned ?? []).some(
    (item) => item === '*' || item === resource || (slash !== -1 && item === `*${resource.slice(slash)}`),
  );
}

/** Formats rules for an escalation error: rules that differ only in their verb share a line, and lines are sorted. */
export function describeRules(parts: readonly PolicyRule[]): string {
  const joined = new Map<string, PolicyRule & { readonly verbs: string[] }>();
  for (const { verbs, ...rest } of parts) {
    const key = JSON.stringify(rest.nonResourceURLs === undefined ? rest : [rest, verbs]);
    const line = joined.get(key) ?? { ...rest, verbs: [] };
    for (const verb of verbs) {
      line.verbs.push(verb);
    }
    joined.set(key, line);
  }
  return [...new Set([...joined.values()].map(describeRule))].sort().join('\n');
}

/** Go's %q of a list. */
export function quotedList(items: readonly string[]): string {
  return `[${items.map(quote).join(' ')}]`;
}

function describeRule({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: PolicyRule): string {
  const fields = {
    APIGroups: apiGroups,
    Resources: resources,
    NonResourceURLs: nonResourceURLs,
    ResourceNames: resourceNames,
    Verbs: verbs,
  };
  const parts = Object.entries(fields).flatMap(([name, items]) =>
    items?.length ? `${name}:${quotedList(items)}` : [],
  );
  return `{${parts.join(', ')}}`;
}
