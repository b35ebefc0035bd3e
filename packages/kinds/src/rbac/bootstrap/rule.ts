// Builders for the bootstrap policy. The names in a rule are sorted alphabetically.
import type { ClusterRole, ClusterRoleBinding, ObjectMeta, PolicyRule, Role, RoleBinding, Subject } from '@wherry/api';

export const read = ['get', 'list', 'watch'];
export const readWrite = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];
export const write = ['create', 'delete', 'deletecollection', 'patch', 'update'];

export const core = [''];
/** Both groups that serve events. */
export const coreAndEvents = ['', 'events.k8s.io'];
export const apps = ['apps', 'extensions'];

type Names = readonly string[] | string;

/** The core group is ''. A string of verbs, resources or names holds several, separated by spaces. */
export function rule(verbs: Names, groups: Names, resources: Names, names?: Names): PolicyRule {
  return {
    verbs: sortedNames(verbs),
    apiGroups: typeof groups === 'string' ? [groups] : groups.toSorted(),
    resources: sortedNames(resources),
    ...(names === undefined ? {} : { resourceNames: sortedNames(names) }),
  };
}

/** A rule for non-resource URLs. */
export function urls(verbs: Names, paths: Names): PolicyRule {
  return { verbs: sortedNames(verbs), nonResourceURLs: sortedNames(paths) };
}

export const writeEvents = rule('create patch update', coreAndEvents, 'events');

export function clusterRole(
  name: string,
  rules: readonly PolicyRule[],
  labels: Readonly<Record<string, string>> = {},
): ClusterRole {
  return { ...typeMeta('ClusterRole'), metadata: bootstrapMeta(name, labels), rules };
}

/** An aggregated ClusterRole: its rules are the union of the roles that have the label `selectorLabel`. */
export function aggregatedRole(
  name: string,
  selectorLabel: string,
  labels: Readonly<Record<string, string>> = {},
): ClusterRole {
  const selector = { matchLabels: { [selectorLabel]: 'true' } };
  return { ...clusterRole(name, [], labels), aggregationRule: { clusterRoleSelectors: [selector] } };
}

export function clusterBinding(role: string, subjects: readonly Subject[], name = role): ClusterRoleBinding {
  return {
    ...typeMeta('ClusterRoleBinding'),
    metadata: bootstrapMeta(name),
    roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: role },
    ...(subjects.length === 0 ? {} : { subjects }),
  };
}

export function role(namespace: string, name: string, rules: readonly PolicyRule[]): Role {
  return { ...typeMeta('Role'), metadata: { ...bootstrapMeta(name), namespace }, rules };
}

export function binding(
  namespace: string,
  roleName: string,
  subjects: readonly Subject[],
  name = roleName,
): RoleBinding {
  return {
    ...typeMeta('RoleBinding'),
    metadata: { ...bootstrapMeta(name), namespace },
    roleRef: { apiGroup: RBAC_GROUP, kind: 'Role', name: roleName },
    subjects,
  };
}

export function user(name: string): Subject {
  return { apiGroup: RBAC_GROUP, kind: 'User', name };
}

export function group(name: string): Subject {
  return { apiGroup: RBAC_GROUP, kind: 'Group', name };
}

export function serviceAccount(namespace: string, name: string): Subject {
  return { kind: 'ServiceAccount', name, namespace };
}

const RBAC_GROUP = 'rbac.authorization.k8s.io';

function typeMeta(kind: string): { apiVersion: string; kind: string } {
  return { apiVersion: `${RBAC_GROUP}/v1`, kind };
}

/** The annotation lets the server add missing permissions at startup. An administrator can set it to false. */
function bootstrapMeta(name: string, labels: Readonly<Record<string, string>> = {}): ObjectMeta {
  return {
    name,
    annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
  };
}

function sortedNames(names: Names): string[] {
  const list = typeof names === 'string' ? names.split(' ') : [...names];
  return list.sort();
}
