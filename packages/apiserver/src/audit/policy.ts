import { readYaml, type Source } from '@wherry/client';
import type { UserInfo } from '../auth/user.ts';
import type { RequestInfo } from '../request/request-info.ts';

/** How much is written of a request: nothing, who asked for what, also what was sent, also what was answered. */
export const auditLevels = ['None', 'Metadata', 'Request', 'RequestResponse'] as const;
export type AuditLevel = (typeof auditLevels)[number];

export const auditStages = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'] as const;
export type AuditStage = (typeof auditStages)[number];

/** Of upstream's `audit.k8s.io/v1`; what a rule leaves open it does not mind. */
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
  /** The empty name stands for what has no namespace. */
  readonly namespaces?: readonly string[];
  /** Paths; a `*` at the end stands for anything. */
  readonly nonResourceURLs?: readonly string[];
  readonly omitStages?: readonly AuditStage[];
}

export interface AuditPolicy {
  readonly rules: readonly AuditRule[];
  readonly omitStages?: readonly AuditStage[];
}

/** What is done with a request. */
export interface AuditDecision {
  readonly level: AuditLevel;
  readonly omitStages: ReadonlySet<AuditStage>;
}

const nothing: AuditDecision = { level: 'None', omitStages: new Set() };

/** The first rule that matches decides; where none does, nothing is written. */
export function decide(policy: AuditPolicy, user: UserInfo, info: RequestInfo): AuditDecision {
  const rule = policy.rules.find((each) => matches(each, user, info));
  if (rule === undefined || rule.level === 'None') return nothing;
  return { level: rule.level, omitStages: new Set([...(policy.omitStages ?? []), ...(rule.omitStages ?? [])]) };
}

function matches(rule: AuditRule, user: UserInfo, info: RequestInfo): boolean {
  const has = (list: readonly string[] | undefined, value: string) => !list?.length || list.includes(value);
  if (!has(rule.users, user.name) || !has(rule.verbs, info.verb)) return false;
  if (rule.userGroups?.length && !rule.userGroups.some((group) => user.groups.includes(group))) return false;
  const ofResources = (rule.namespaces?.length ?? 0) + (rule.resources?.length ?? 0) > 0;
  const ofPaths = (rule.nonResourceURLs?.length ?? 0) > 0;
  if (info.isResourceRequest) {
    if (ofPaths && !ofResources) return false;
    return has(rule.namespaces, info.namespace) && matchesResource(rule, info);
  }
  if (ofResources && !ofPaths) return false;
  return !ofPaths || rule.nonResourceURLs?.some((pattern) => matchesPath(pattern, info.path)) === true;
}

function matchesResource({ resources }: AuditRule, info: RequestInfo): boolean {
  if (!resources?.length) return true;
  const { group, resource, subresource, name } = info;
  const whole = subresource === '' ? resource : `${resource}/${subresource}`;
  return resources.some((each) => {
    if ((each.group ?? '') !== group) return false;
    if (each.resourceNames?.length && !each.resourceNames.includes(name)) return false;
    if (!each.resources?.length) return true;
    return each.resources.some(
      (wanted) =>
        wanted === '*' ||
        wanted === whole ||
        // Upstream's: the resource itself as well.
        wanted === `${resource}/*` ||
        (subresource !== '' && wanted === `*/${subresource}`),
    );
  });
}

const matchesPath = (pattern: string, path: string): boolean =>
  pattern.endsWith('*') ? path.startsWith(pattern.slice(0, -1)) : pattern === path;

/** Reads a policy's file. @throws Error with all that is wrong with it */
export function parseAuditPolicy(source: Source): AuditPolicy {
  const policy = readYaml(source).value as (AuditPolicy & { apiVersion?: string; kind?: string }) | null;
  const problems: string[] = [];
  if (policy?.kind !== 'Policy' || policy.apiVersion !== 'audit.k8s.io/v1') {
    problems.push('it must be a Policy of audit.k8s.io/v1');
  }
  const rules = Array.isArray(policy?.rules) ? policy.rules : [];
  if (rules.length === 0) problems.push('rules: at least one is needed');
  const known = (stages: readonly string[] = [], where: string) => {
    for (const stage of stages) {
      if (!auditStages.some((each) => each === stage)) problems.push(`${where}omitStages: "${stage}" is no stage`);
    }
  };
  known(policy?.omitStages, '');
  for (const [index, { level, nonResourceURLs, resources, namespaces, omitStages }] of rules.entries()) {
    const where = `rules[${index}].`;
    if (!auditLevels.includes(level))
      problems.push(`${where}level: ${JSON.stringify(level)} is none of ${auditLevels.join(', ')}`);
    if (nonResourceURLs?.length && (resources?.length || namespaces?.length)) {
      problems.push(`${where}nonResourceURLs: rules cannot apply to both regular resources and non-resource URLs`);
    }
    known(omitStages, where);
  }
  if (problems.length > 0) throw new Error(`Bad audit policy: ${problems.join('; ')}`);
  return policy as AuditPolicy;
}
