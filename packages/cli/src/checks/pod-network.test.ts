import { expect, test } from 'vitest';
import { checkTunnelSupport } from './pod-network.ts';

const ownRoute = 'unreachable 10.244.1.0/24\n';

test.each([
  ['a node whose kernel lacks VXLAN', ownRoute, 'Error: Unknown device type.\n', 'warn'],
  ['a node with VXLAN', ownRoute, '', undefined],
  ['a user who may not try', ownRoute, 'unshare: unshare failed: Operation not permitted\n', undefined],
  ['a machine that is no node', '', 'Error: Unknown device type.\n', undefined],
])('the check of the tunnel for %s', async (_, routes, stderr, verdict) => {
  const run = async ([program]) => (program === 'ip' ? { stdout: routes, stderr: '' } : { stdout: '', stderr });
  expect((await checkTunnelSupport(run))?.verdict).toBe(verdict);
});
