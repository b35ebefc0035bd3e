// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/rule.go.
import type { FlowSchema } from '@wherry/api';
import { parseServiceAccountUser, type UserInfo } from '../../auth/user.ts';
import type { RequestInfo } from '../../request/request-info.ts';

type Rule = NonNullable<NonNullable<FlowSchema['spec']>['rules']>[number];
type Subject = Rule['subjects'][number];
type ResourceRule = NonNullable<Rule['resourceRules']>[number];
type NonResourceRule = NonNullable<Rule['nonResourceRules']>[number];

/** Sorts into matching order: lowest matchingPrecedence first, then by name. */
export function inOrder(schemas: Iterable<FlowSchema>): readonly FlowSchema[] {
  const precedence = ({ spec }: FlowSchema) => spec?.matchingPrecedence ?? 1000;
  const name = ({ metadata }: FlowSchema) => metadata?.name ?? '';
  return [...schemas].sort((a, b) => precedence(a) - precedence(b) || (name(a) < name(b) ? -1 : 1));
}

/** The first FlowSchema that matches the request. */
export function schemaFor(
  schemas: readonly FlowSchema[],
  user: UserInfo,
  request: RequestInfo,
): FlowSchema | undefined {
  return schemas.find(({ spec }) => spec?.rules?.some((rule) => ruleMatches(rule, user, request)) === true);
}

/** The flow distinguisher, which splits a schema's requests into flows. */
export function distinguisherOf({ spec }: FlowSchema, user: UserInfo, { namespace }: RequestInfo): string {
  const method = spec?.distinguisherMethod?.type;
  return method === 'ByUser' ? user.name : method === 'ByNamespace' ? namespace : '';
}

function ruleMatches(rule: Rule, user: UserInfo, request: RequestInfo): boolean {
  if (!rule.subjects.some((subject) => subjectMatches(subject, user))) {
    return false;
  }
  return request.isResourceRequest
    ? (rule.resourceRules ?? []).some((each) => resourceMatches(each, request))
    : (rule.nonResourceRules ?? []).some((each) => pathMatches(each, request));
}

function subjectMatches({ kind, user, group, serviceAccount }: Subject, { name, groups }: UserInfo): boolean {
  if (kind === 'User') {
    return user?.name === '*' || user?.name === name;
  }
  if (kind === 'Group') {
    return group?.name === '*' || groups.includes(group?.name ?? '');
  }
  const account = parseServiceAccountUser(name);
  return (
    account !== undefined &&
    account.namespace === serviceAccount?.namespace &&
    (serviceAccount.name === '*' || serviceAccount.name === account.name)
  );
}

function resourceMatches(rule: ResourceRule, request: RequestInfo): boolean {
  const { verb, group, resource, subresource, namespace } = request;
  const target = subresource === '' ? resource : `${resource}/${subresource}`;
  return (
    includes(rule.verbs, verb) &&
    includes(rule.apiGroups, group) &&
    includes(rule.resources, target) &&
    (namespace === '' ? rule.clusterScope === true : includes(rule.namespaces ?? [], namespace))
  );
}

function pathMatches(rule: NonResourceRule, { verb, path }: RequestInfo): boolean {
  const matches = (url: string) => url === path || (url.endsWith('*') && path.startsWith(url.slice(0, -1)));
  return includes(rule.verbs, verb) && rule.nonResourceURLs.some(matches);
}

function includes(allowed: readonly string[], wanted: string): boolean {
  return allowed.includes('*') || allowed.includes(wanted);
}
