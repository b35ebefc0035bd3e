import { expect, test } from 'vitest';
import { checkNetworkAddOns } from './network-add-ons.ts';

test.each([
  ['cni', '/etc/cni/net.d', true],
  ['cni-conf', '/etc', true],
  ['etc', '/etc', false],
  ['logs', '/var/log', false],
])('a DaemonSet with the volume %s at %s is warned of: %s', (name, path, isWarned) => {
  const template = { spec: { volumes: [{ name, hostPath: { path } }] } };
  const check = checkNetworkAddOns([{ metadata: { namespace: 'a', name: 'b' }, spec: { template } }]);
  expect(check?.finding).toEqual(isWarned ? expect.stringContaining('a/b has no effect') : undefined);
});
