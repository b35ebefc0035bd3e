import type { ClusterRole, ObjectMeta, PolicyRule } from '@wherry/api';
import { describe, expect, it, test } from 'vitest';
import { createErrors } from '../../testing/validation-cases.ts';
import { clusterRoleBindingStrategy, clusterRoleStrategy, roleBindingStrategy, roleStrategy } from '../strategy.ts';
import { bootstrapPolicy } from './policy.ts';

const { clusterRoleBindings, clusterRoles, roleBindings, roles } = bootstrapPolicy;

function keysOf(objects: readonly { readonly metadata?: ObjectMeta }[]): string[] {
  return objects.map(({ metadata }) => `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`);
}

function clusterRole(name: string): ClusterRole {
  const role = clusterRoles.find(({ metadata }) => metadata?.name === name);
  if (role === undefined) {
    throw new Error(`No ClusterRole ${name}`);
  }
  return role;
}

function grants(rules: readonly PolicyRule[] | undefined, verb: string, group: string, resource: string): boolean {
  const has = (list: readonly string[] | undefined, value: string): boolean =>
    list?.some((entry) => entry === value || entry === '*') ?? false;
  return (rules ?? []).some(
    (rule) => has(rule.verbs, verb) && has(rule.apiGroups, group) && has(rule.resources, resource),
  );
}

describe('the policy of a new cluster', () => {
  it.each([
    ['ClusterRoles', clusterRoles],
    ['ClusterRoleBindings', clusterRoleBindings],
    ['Roles', roles],
    ['RoleBindings', roleBindings],
  ])('has %s with unique names and the bootstrap label', (_kind, objects) => {
    const keys = keysOf(objects);
    expect(new Set(keys).size).toBe(keys.length);
    for (const { metadata } of objects) {
      expect(metadata?.labels?.['kubernetes.io/bootstrapping']).toBe('rbac-defaults');
      expect(metadata?.annotations?.['rbac.authorization.kubernetes.io/autoupdate']).toBe('true');
    }
  });

  it('is valid', () => {
    for (const role of clusterRoles) {
      expect(createErrors(clusterRoleStrategy, role)).toEqual([]);
    }
    for (const role of roles) {
      expect(createErrors(roleStrategy, role)).toEqual([]);
    }
    for (const binding of clusterRoleBindings) {
      expect(createErrors(clusterRoleBindingStrategy, binding)).toEqual([]);
    }
    for (const binding of roleBindings) {
      expect(createErrors(roleBindingStrategy, binding)).toEqual([]);
    }
  });

  it('binds only roles that exist', () => {
    const clusterNames = new Set(keysOf(clusterRoles));
    const names = new Set(keysOf(roles));
    for (const { roleRef } of clusterRoleBindings) {
      expect(clusterNames).toContain(`/${roleRef.name}`);
    }
    for (const { metadata, roleRef } of roleBindings) {
      if (roleRef.kind === 'ClusterRole') {
        expect(clusterNames).toContain(`/${roleRef.name}`);
      } else {
        expect(names).toContain(`${metadata?.namespace ?? ''}/${roleRef.name}`);
      }
    }
  });

  it('has upstream’s roles for users and components', () => {
    const expected = [
      'cluster-admin',
      'admin',
      'edit',
      'view',
      'system:discovery',
      'system:basic-user',
      'system:public-info-viewer',
      'system:monitoring',
      'system:node',
      'system:node-proxier',
      'system:node-bootstrapper',
      'system:kube-scheduler',
      'system:kube-controller-manager',
      'system:kubelet-api-admin',
      'system:auth-delegator',
      'system:certificates.k8s.io:certificatesigningrequests:nodeclient',
      'system:certificates.k8s.io:certificatesigningrequests:selfnodeclient',
      'system:controller:deployment-controller',
      'system:controller:generic-garbage-collector',
      'system:controller:node-controller',
      'system:coredns',
    ];
    for (const name of expected) {
      expect(() => clusterRole(name)).not.toThrow();
    }
  });
});

test('view cannot read Secrets, edit cannot read roles, and admin can read both', () => {
  const collected = (label: string): PolicyRule[] =>
    clusterRoles
      .filter(({ metadata }) => metadata?.labels?.[`rbac.authorization.k8s.io/aggregate-to-${label}`] === 'true')
      .flatMap(({ rules }) => rules ?? []);
  const view = collected('view');
  const edit = collected('edit');
  const admin = collected('admin');
  expect(grants(view, 'list', '', 'pods')).toBe(true);
  expect(grants(view, 'get', '', 'secrets')).toBe(false);
  expect(grants(view, 'delete', '', 'pods')).toBe(false);
  expect(grants(edit, 'create', 'apps', 'deployments')).toBe(true);
  expect(grants(edit, 'get', '', 'secrets')).toBe(true);
  expect(grants(edit, 'create', 'rbac.authorization.k8s.io', 'roles')).toBe(false);
  expect(grants(admin, 'create', 'rbac.authorization.k8s.io', 'roles')).toBe(true);
  for (const rules of [view, edit, admin]) {
    expect(grants(rules, 'get', '', 'nodes')).toBe(false);
  }
});

test('the controller manager has the rights of each of its controllers, by bindings of our own', () => {
  const controllers = clusterRoles.filter(({ metadata }) => metadata?.name?.startsWith('system:controller:'));
  expect(controllers.length).toBeGreaterThan(25);
  for (const { metadata } of controllers) {
    const bindings = clusterRoleBindings.filter(({ roleRef }) => roleRef.name === metadata?.name);
    const subjects = bindings.flatMap((binding) => binding.subjects ?? []);
    expect(subjects.map(({ kind }) => kind).toSorted()).toEqual(['ServiceAccount', 'User']);
    const own = bindings.find((binding) => binding.subjects?.[0]?.kind === 'User');
    expect(own?.metadata?.name).toMatch(/^wherry:kube-controller-manager:/);
    expect(own?.subjects?.[0]?.name).toBe('system:kube-controller-manager');
  }
});

test('the DNS server reads Services everywhere and publishes its own endpoints in kube-system', () => {
  const { rules } = clusterRole('system:coredns');
  expect(grants(rules, 'watch', '', 'services')).toBe(true);
  expect(grants(rules, 'list', 'discovery.k8s.io', 'endpointslices')).toBe(true);
  expect(grants(rules, 'create', 'discovery.k8s.io', 'endpointslices')).toBe(false);
  const own = roles.find(({ metadata }) => metadata?.name === 'system:coredns');
  expect(own?.metadata?.namespace).toBe('kube-system');
  expect(grants(own?.rules, 'create', 'discovery.k8s.io', 'endpointslices')).toBe(true);
});

test.each(['kube-scheduler', 'kube-controller-manager'])('%s can renew its Lease without its ClusterRole', (name) => {
  const { rules } = roles.find(({ metadata }) => metadata?.name === `system::leader-locking-${name}`) ?? {};
  expect(grants(rules, 'get', 'coordination.k8s.io', 'leases')).toBe(true);
  expect(grants(rules, 'update', 'coordination.k8s.io', 'leases')).toBe(true);
});

test('nodes get their rights from the Node authorizer, and not by the role system:node', () => {
  const ofNodes = clusterRoleBindings.filter(({ subjects }) => subjects?.some(({ name }) => name === 'system:nodes'));
  expect(ofNodes.map(({ roleRef }) => roleRef.name)).not.toContain('system:node');
});

test.each([
  ['system:monitoring', 'get', '', 'nodes/metrics', true],
  ['system:aggregate-to-view', 'list', 'events.k8s.io', 'events', true],
  ['system:aggregate-to-edit', 'create', 'events.k8s.io', 'events', true],
  ['system:node', 'create', 'events.k8s.io', 'events', true],
  ['system:node', 'get', '', 'serviceaccounts', true],
  ['system:node', 'create', 'resource.k8s.io', 'resourceslices', false],
  ['system:kube-scheduler', 'update', 'coordination.k8s.io', 'leasecandidates', true],
  ['system:controller:endpointslice-controller', 'watch', 'discovery.k8s.io', 'endpointslices', true],
  ['system:controller:persistent-volume-binder', 'get', '', 'secrets', false],
  ['system:controller:expand-controller', 'get', '', 'secrets', false],
  ['system:controller:statefulset-controller', 'update', '', 'pods/finalizers', true],
])('%s may %s in %j %s, as in upstream’s 1.35: %s', (name, verb, group, resource, may) => {
  expect(grants(clusterRole(name).rules, verb, group, resource)).toBe(may);
});
