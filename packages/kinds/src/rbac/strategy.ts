// Upstream: pkg/registry/rbac/role/strategy.go; pkg/registry/rbac/rolebinding/strategy.go.
import type { ClusterRole, ClusterRoleBinding, Role, RoleBinding, Subject } from '@wherry/api';
import { ageColumn, nameColumn, text, wide } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import type { Column } from '../strategy/strategy.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';
import { validateBinding, validateClusterRole, validateRoleRefImmutable, validateRules } from './validation.ts';

const common = { validateName: asPrefix(pathSegment), allowCreateOnUpdate: true } as const;

export const roleStrategy = defineStrategy<Role>({
  ...common,
  validateObject: (errors, role) => validateRules(errors, role.rules, true),
});

export const clusterRoleStrategy = defineStrategy<ClusterRole>({ ...common, validateObject: validateClusterRole });

export const roleBindingStrategy = defineStrategy<RoleBinding>({
  ...common,
  validateObject: (errors, binding) => validateBinding(errors, binding, ['Role', 'ClusterRole']),
  validateChange: (errors, next, old) => validateRoleRefImmutable(errors, next.roleRef, old.roleRef),
  columns: bindingColumns(),
});

export const clusterRoleBindingStrategy = defineStrategy<ClusterRoleBinding>({
  ...common,
  validateObject: (errors, binding) => validateBinding(errors, binding, ['ClusterRole']),
  validateChange: (errors, next, old) => validateRoleRefImmutable(errors, next.roleRef, old.roleRef),
  columns: bindingColumns(),
});

function bindingColumns<T extends RoleBinding | ClusterRoleBinding>(): readonly Column<T>[] {
  return [
    nameColumn,
    text<T>('Role', ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`),
    ageColumn,
    wide(text<T>('Users', ({ subjects }) => subjectNames(subjects, 'User'))),
    wide(text<T>('Groups', ({ subjects }) => subjectNames(subjects, 'Group'))),
    wide(text<T>('ServiceAccounts', ({ subjects }) => subjectNames(subjects, 'ServiceAccount'))),
  ];
}

function subjectNames(subjects: readonly Subject[] | undefined, kind: string): string {
  return (subjects ?? [])
    .filter((subject) => subject.kind === kind)
    .map(({ name, namespace }) => (kind === 'ServiceAccount' ? `${namespace ?? ''}/${name}` : name))
    .join(', ');
}
