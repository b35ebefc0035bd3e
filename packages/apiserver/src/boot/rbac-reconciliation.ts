// Reconciles the default roles and bindings with those found at startup.
// Upstream: k8s.io/component-helpers/auth/rbac/reconciliation.
import {
  type ClusterRole,
  type LabelSelector,
  type ObjectMeta,
  type Role,
  type RoleBinding,
  resources,
  type Subject,
} from '@wherry/api';
import { metadataSchema, schemaOf } from '@wherry/kinds';
import { uncovered } from '../auth/rbac-rules.ts';

const roleSchema = schemaOf(resources.clusterroles);
const roleRefSchema = schemaOf(resources.rolebindings).field('roleRef');
const selectorSchema = roleSchema.field('aggregationRule').field('clusterRoleSelectors').item();

const AUTO_UPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

/** Adds missing rules and keeps extra ones. Undefined if nothing is missing or the role has opted out of autoupdate. */
export function reconciledRole(existing: ClusterRole | Role, desired: ClusterRole | Role): ClusterRole | undefined {
  if (isProtected(existing)) {
    return undefined;
  }
  const { aggregationRule, ...role } = existing as ClusterRole;
  const missing = uncovered(role.rules ?? [], desired.rules ?? []);
  const rules = missing.length === 0 ? role.rules : [...(role.rules ?? []), ...missing];
  const selectors = mergedSelectors(aggregationRule, (desired as ClusterRole).aggregationRule);
  const next: ClusterRole = {
    ...role,
    metadata: withMissing(existing.metadata, desired.metadata),
    ...(rules === undefined ? {} : { rules }),
    ...(selectors === undefined ? {} : { aggregationRule: { clusterRoleSelectors: selectors } }),
  };
  return roleSchema.equal(next, existing) ? undefined : next;
}

/** A binding with a different roleRef is recreated, since roleRef is immutable. */
export function reconciledBinding<T extends Pick<RoleBinding, 'metadata' | 'roleRef' | 'subjects'>>(
  existing: T,
  desired: T,
): T | 'recreate' | undefined {
  if (isProtected(existing)) {
    return undefined;
  }
  if (!roleRefSchema.equal(existing.roleRef, desired.roleRef)) {
    return 'recreate';
  }
  const subjects = existing.subjects ?? [];
  const missing = (desired.subjects ?? []).filter((subject) => !subjects.some((other) => sameSubject(subject, other)));
  const metadata = withMissing(existing.metadata, desired.metadata);
  return missing.length === 0 && metadataSchema.equal(metadata, existing.metadata)
    ? undefined
    : { ...existing, metadata, ...(missing.length === 0 ? {} : { subjects: [...subjects, ...missing] }) };
}

export function isProtected({ metadata }: { readonly metadata?: ObjectMeta }): boolean {
  return metadata?.annotations?.[AUTO_UPDATE] === 'false';
}

/** Adds missing labels and annotations; existing values win. */
function withMissing(existing: ObjectMeta = {}, desired: ObjectMeta = {}): ObjectMeta {
  return {
    ...existing,
    labels: { ...desired.labels, ...existing.labels },
    annotations: { ...desired.annotations, ...existing.annotations },
  };
}

/** The union of both selector lists. A default role without an aggregationRule loses the one it was given. */
function mergedSelectors(
  existing: ClusterRole['aggregationRule'],
  desired: ClusterRole['aggregationRule'],
): readonly LabelSelector[] | undefined {
  if (desired === undefined) {
    return undefined;
  }
  const selectors = existing?.clusterRoleSelectors ?? [];
  const missing = (desired.clusterRoleSelectors ?? []).filter(
    (selector) => !selectors.some((other) => selectorSchema.equal(selector, other)),
  );
  return [...selectors, ...missing];
}

function sameSubject(left: Subject, right: Subject): boolean {
  return left.kind === right.kind && left.name === right.name && (left.namespace ?? '') === (right.namespace ?? '');
}
