// Upstream: k8s.io/apiserver/pkg/audit/policy/checker.go.
import type { UserInfo } from '../auth/user.ts';
import type { RequestInfo } from '../request/request-info.ts';

/** What is logged: nothing, the metadata, also the request body, also the response body. */
export const auditLevels = ['None', 'Metadata', 'Request', 'RequestResponse'] as const;
export type AuditLevel = (typeof auditLevels)[number];

export const auditStages = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'] as const;
export type AuditStage = (typeof auditStages)[number];

/** A PolicyRule of `audit.k8s.io/v1`. An omitted field matches everything. */
export interface AuditRule {
  readonly level: AuditLevel;
  readonly users?: readonly string[];
  readonly userGroups?: readonly string[];
  readonly verbs?: readonly string[];
  readonly resources?: readonly {
    readonly group?: string;
    readonly resources?: readonly string[];
    readonly resourceNames?: readonly string[];
  }[];
  /** '' matches cluster-scoped resources. */
  readonly namespaces?: readonly string[];
  /** Paths; a trailing `*` matches any suffix. */
  readonly nonResourceURLs?: readonly string[];
  readonly omitStages?: readonly AuditStage[];
  readonly omitManagedFields?: boolean;
}

export interface AuditPolicy {
  readonly omitManagedFields?: boolean;
  readonly rules: readonly AuditRule[];
  readonly omitStages?: readonly AuditStage[];
}

/** The audit level and omitted stages for one request. */
export interface AuditDecision {
  readonly level: AuditLevel;
  readonly omitStages: ReadonlySet<AuditStage>;
  readonly omitManagedFields?: boolean | undefined;
}

const notLogged: AuditDecision = { level: 'None', omitStages: new Set() };

/** The first matching rule applies. Without one, the request is not logged. */
export function evaluatePolicy(policy: AuditPolicy, user: UserInfo, info: RequestInfo): AuditDecision {
  const rule = policy.rules.find((each) => matches(each, user, info));
  if (rule === undefined || rule.level === 'None') {
    return notLogged;
  }
  return {
    level: rule.level,
    omitStages: new Set([...(policy.omitStages ?? []), ...(rule.omitStages ?? [])]),
    omitManagedFields: rule.omitManagedFields ?? policy.omitManagedFields,
  };
}

function matches(rule: AuditRule, user: UserInfo, info: RequestInfo): boolean {
  const has = (list: readonly string[] | undefined, value: string) => !list?.length || list.includes(value);
  if (!has(rule.users, user.name) || !has(rule.verbs, info.verb)) {
    return false;
  }
  if (rule.userGroups?.length && !rule.userGroups.some((group) => user.groups.includes(group))) {
    return false;
  }
  const hasResourceRules = (rule.namespaces?.length ?? 0) + (rule.resources?.length ?? 0) > 0;
  const hasPathRules = (rule.nonResourceURLs?.length ?? 0) > 0;
  if (info.isResourceRequest) {
    if (hasPathRules && !hasResourceRules) {
      return false;
    }
    return has(rule.namespaces, info.namespace) && matchesResource(rule, info);
  }
  if (hasResourceRules && !hasPathRules) {
    return false;
  }
  return !hasPathRules || rule.nonResourceURLs?.some((pattern) => matchesPath(pattern, info.path)) === true;
}

function matchesResource({ resources }: AuditRule, info: RequestInfo): boolean {
  if (!resources?.length) {
    return true;
  }
  const { group, resource, subresource, name } = info;
  const combined = subresource === '' ? resource : `${resource}/${subresource}`;
  return resources.some((each) => {
    if (each.group !== '*' && (each.group ?? '') !== group) {
      return false;
    }
    if (each.resourceNames?.length && !each.resourceNames.includes(name)) {
      return false;
    }
    if (!each.resources?.length) {
      return true;
    }
    return each.resources.some(
      (pattern) =>
        pattern === '*' ||
        pattern === combined ||
        // As upstream, `resource/*` also matches the resource itself.
        pattern === `${resource}/*` ||
        (subresource !== '' && pattern === `*/${subresource}`),
    );
  });
}

const matchesPath = (pattern: string, path: string): boolean =>
  pattern.endsWith('*') ? path.startsWith(pattern.slice(0, -1)) : pattern === path;
