// The controller-manager may not import the roles, so these tests join its descriptors to them.
import { bootstrapPolicy } from '@wherry/kinds';
import { expect, it } from 'vitest';
import { descriptors } from '../../packages/controller-manager/src/controllers.ts';
import { AS_MANAGER, defineController } from '../../packages/controller-manager/src/runtime/descriptor.ts';

const { clusterRoles, clusterRoleBindings, roles, roleBindings } = bootstrapPolicy;

function hasRole(account) {
  const role = `system:controller:${account}`;
  const isAccount = ({ kind, namespace, name }) =>
    kind === 'ServiceAccount' && namespace === 'kube-system' && name === account;
  const exists = [...clusterRoles, ...roles].some(({ metadata }) => metadata.name === role);
  const isBound = [...clusterRoleBindings, ...roleBindings].some(
    ({ roleRef, subjects }) => roleRef.name === role && subjects.some(isAccount),
  );
  return exists && isBound;
}

it("binds each controller's account to its role", () => {
  const withoutRole = descriptors.filter(({ account }) => account !== AS_MANAGER && !hasRole(account));
  expect(withoutRole.map(({ name, account }) => `${name}: system:controller:${account}`)).toEqual([]);
});

it('lets only the controller that issues tokens act as the manager', () => {
  const asManager = descriptors.filter(({ account }) => account === AS_MANAGER);
  expect(asManager.map(({ name }) => name)).toEqual(['serviceaccount-token-controller']);
});

it('refuses a descriptor without an account', () => {
  expect(() => defineController('example-controller', () => undefined, {})).toThrow(
    'example-controller must name its account',
  );
});

it('gives no name, alias or flag to two controllers', () => {
  const names = descriptors.flatMap(({ name, aliases = [], workers }) => [name, aliases, workers?.flag ?? []].flat());
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});
