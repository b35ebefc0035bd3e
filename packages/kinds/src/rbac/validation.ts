// Upstream: pkg/apis/rbac/validation/validation.go.
import {
  type ClusterRole,
  type PolicyRule,
  type RoleBinding,
  type RoleRef,
  resources,
  type Subject,
} from '@wherry/api';
import { readSelector } from '../apps/workload.ts';
import { schemaOf } from '../validation/equality.ts';
import { declared, type ErrorList, immutable, invalid, notSupported, required } from '../validation/errors.ts';
import {
  validateDnsSubdomain,
  validateLabelSelector,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { pathSegment } from '../validation/names.ts';

const roleRefSchema = schemaOf(resources.rolebindings).field('roleRef');

const RBAC_GROUP = 'rbac.authorization.k8s.io';

export function validateRules(
  errors: ErrorList,
  rules: readonly PolicyRule[] | undefined,
  isNamespaced: boolean,
): void {
  for (const [index, rule] of (rules ?? []).entries()) {
    validateRule(errors, rule, isNamespaced, `rules[${index}]`);
  }
}

export function validateClusterRole(errors: ErrorList, role: ClusterRole): void {
  validateRules(errors, role.rules, false);
  if (role.aggregationRule === undefined) {
    return;
  }
  const selectors = role.aggregationRule.clusterRoleSelectors ?? [];
  const path = 'aggregationRule.clusterRoleSelectors';
  if (selectors.length === 0) {
    errors.push(required(path, 'at least one clusterRoleSelector required if aggregationRule is non-nil'));
  }
  for (const [index, selector] of selectors.entries()) {
    validateLabelSelector(errors, selector, `${path}[${index}]`);
    if (readSelector(selector) !== undefined) {
      continue;
    }
    errors.push(invalid(`${path}[${index}]`, selector, 'invalid label selector.'));
  }
}

/** `roleKinds` are the kinds that `roleRef` may have: a ClusterRoleBinding cannot refer to a Role. */
export function validateBinding(
  errors: ErrorList,
  binding: Pick<RoleBinding, 'roleRef' | 'subjects'>,
  roleKinds: readonly string[],
): void {
  const { apiGroup, kind, name } = binding.roleRef;
  validateSupported(errors, apiGroup, [RBAC_GROUP], 'roleRef.apiGroup');
  validateSupported(errors, kind, roleKinds, 'roleRef.kind');
  if (validateRequired(errors, name, 'roleRef.name')) {
    validateWith(errors, pathSegment, name, 'roleRef.name');
  }
  const isNamespaced = roleKinds.includes('Role');
  for (const [index, subject] of (binding.subjects ?? []).entries()) {
    validateSubject(errors, subject, isNamespaced, `subjects[${index}]`);
  }
}

/**
 * `roleRef` is immutable, so that permission to edit a binding's subjects is not permission to change what it grants.
 */
export function validateRoleRefImmutable(errors: ErrorList, next: RoleRef, old: RoleRef): void {
  if (!roleRefSchema.equal(next, old)) {
    errors.push(immutable('roleRef'));
  }
}

function validateRule(errors: ErrorList, rule: PolicyRule, isNamespaced: boolean, path: string): void {
  const { apiGroups = [], nonResourceURLs = [], resourceNames = [], resources = [] } = rule;
  if (rule.verbs.length === 0) {
    errors.push(declared(required(`${path}.verbs`)));
  }
  if (nonResourceURLs.length > 0) {
    const at = `${path}.nonResourceURLs`;
    if (isNamespaced) {
      errors.push(invalid(at, nonResourceURLs, 'namespaced rules cannot apply to non-resource URLs'));
    }
    if (apiGroups.length + resources.length + resourceNames.length > 0) {
      const detail = 'rules cannot apply to both regular resources and non-resource URLs';
      errors.push(invalid(at, nonResourceURLs, detail));
    }
    return;
  }
  if (apiGroups.length === 0) {
    errors.push(required(`${path}.apiGroups`, 'resource rules must supply at least one api group'));
  }
  if (resources.length === 0) {
    errors.push(required(`${path}.resources`, 'resource rules must supply at least one resource'));
  }
}

function validateSubject(errors: ErrorList, subject: Subject, isNamespaced: boolean, path: string): void {
  if (subject.name === '') {
    errors.push(declared(required(`${path}.name`)));
  }
  switch (subject.kind) {
    case 'ServiceAccount':
      if (subject.name !== '') {
        validateDnsSubdomain(errors, subject.name, `${path}.name`);
      }
      if (subject.apiGroup) {
        errors.push(notSupported(`${path}.apiGroup`, subject.apiGroup, ['']));
      }
      // In a RoleBinding, the namespace defaults to the binding's own.
      if (!isNamespaced) {
        validateRequired(errors, subject.namespace, `${path}.namespace`);
      }
      break;
    case 'User':
    case 'Group':
      validateSupported(errors, subject.apiGroup ?? '', [RBAC_GROUP], `${path}.apiGroup`);
      break;
    default:
      errors.push(notSupported(`${path}.kind`, subject.kind, ['ServiceAccount', 'User', 'Group']));
  }
}
