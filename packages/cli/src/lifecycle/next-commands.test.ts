import { expect, test } from 'vitest';
import { objectCommand } from './next-commands.ts';

const byFlag = "wherry get pods --kubeconfig '/my home/kubeconfig'";

test.each([
  ['default', {}, 'wherry get pods'],
  ['default', { KUBECONFIG: '/my home/kubeconfig' }, 'wherry get pods'],
  ['ha', { WHERRY_CLUSTER: 'other' }, 'WHERRY_CLUSTER=ha wherry get pods'],
  ['default', { WHERRY_CLUSTER: 'other' }, byFlag],
  ['default', { KUBECONFIG: '/work' }, byFlag],
  ['ha', { KUBECONFIG: '/work' }, byFlag],
  ['default', { SUDO_UID: '1000' }, byFlag],
])('a suggested command reaches the cluster %s with %j', (name, environment, line) => {
  expect(objectCommand({ environment }, { name }, '/my home/kubeconfig', 'wherry', 'get pods')).toBe(line);
});
