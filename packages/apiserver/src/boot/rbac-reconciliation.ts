// What a start makes of the roles and bindings that it finds: upstream's rules (component-helpers' reconciliation).
import type { ClusterRole, LabelSelector, ObjectMeta, Role, RoleBinding, Subject } from '@wherry/api';
import { semanticEqual } from '@wherry/kinds';
import { uncovered } from '../auth/rbac-rules.ts';

const AUTO_UPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

/** What is missing is added, what someone added is kept. Undefined: nothing to change, or it is not ours to change. */
export function reconciledRole(present: ClusterRole | Role, wanted: ClusterRole | Role): ClusterRole | undefined {
  if (isProtected(present)) {
    return undefined;
  }
  const { aggregationRule, ...role } = present as ClusterRole;
  const missing = uncovered(role.rules ?? [], wanted.rules ?? []);
  const rules = missing.length === 0 ? role.rules : [...(role.rules ?? []), ...missing];
  const selectors = collected(aggregationRule, (wanted as ClusterRole).aggregationRule);
  const next: ClusterRole = {
    ...role,
    metadata: withMissing(present.metadata, wanted.metadata),
    ...(rules === undefined ? {} : { rules }),
    ...(selectors === undefined ? {} : { aggregationRule: { clusterRoleSelectors: selectors } }),
  };
  return semanticEqual(next, present) ? undefined : next;
}

/** A binding to another role than ours is made anew: a roleRef cannot be changed. */
export function reconciledBinding<T extends Pick<RoleBinding, 'metadata' | 'roleRef' | 'subjects'>>(
  present: T,
  wanted: T,
): T | 'recreate' | undefined {
  if (isProtected(present)) {
    return undefined;
  }
  if (!semanticEqual(present.roleRef, wanted.roleRef)) {
    return 'recreate';
  }
  const subjects = present.subjects ?? [];
  const missing = (wanted.subjects ?? []).filter((subject) => !subjects.some((other) => isSame(subject, other)));
  const metadata = withMissing(present.metadata, wanted.metadata);
  return missing.length === 0 && semanticEqual(metadata, present.metadata)
    ? undefined
    : { ...present, metadata, ...(missing.length === 0 ? {} : { subjects: [...subjects, ...missing] }) };
}

function isProtected({ metadata }: { readonly metadata?: ObjectMeta }): boolean {
  return metadata?.annotations?.[AUTO_UPDATE] === 'false';
}

/** Values that somebody gave to our labels and annotations stay as they are. */
function withMissing(present: ObjectMeta = {}, wanted: ObjectMeta = {}): ObjectMeta {
  return {
    ...present,
    labels: { ...wanted.labels, ...present.labels },
    annotations: { ...wanted.annotations, ...present.annotations },
  };
}

/** A role that was not meant to collect others stops it. */
function collected(
  present: ClusterRole['aggregationRule'],
  wanted: ClusterRole['aggregationRule'],
): readonly LabelSelector[] | undefined {
  if (wanted === undefined) {
    return undefined;
  }
  const selectors = present?.clusterRoleSelectors ?? [];
  const missing = (wanted.clusterRoleSelectors ?? []).filter(
    (selector) => !selectors.some((other) => semanticEqual(selector, other)),
  );
  return [...selectors, ...missing];
}

function isSame(left: Subject, right: Subject): boolean {
  return left.kind === right.kind && left.name === right.name && (left.namespace ?? '') === (right.namespace ?? '');
}
