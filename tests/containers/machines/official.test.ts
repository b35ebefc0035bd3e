import { expect, onTestFinished, test } from 'vitest';
import { expectAddonsWork, expectPoliciesEnforced } from './addon-checks.ts';
import { FIRST, TestMachines } from './test-machines.ts';

const INGRESS_PORT = 19_472;

const all = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-proxy', 'kube-scheduler', 'kubelet'];

// Each program talks only to the API server, so the last two have every pair of ours and upstream's.
test.each([
  ['all', all],
  ['apiserver', ['kube-apiserver']],
  ['etcd,scheduler,controller-manager,proxy,kubelet', all.filter((name) => name !== 'kube-apiserver')],
])('--official %s', async (flag, expected) => {
  const cluster = new TestMachines('machines-official');
  onTestFinished(() => cluster.remove());
  await cluster.create(`--nodes 1 --official ${flag}`);
  const files = await cluster.on(
    FIRST,
    'for pid in $(pgrep "^(etcd|kube-|kubelet)"); do basename $(readlink /proc/$pid/exe); done',
  );
  expect(files.trim().split('\n').sort()).toEqual([...expected, ...Array(all.length - expected.length).fill('node')]);
  await cluster.deployEcho();
  expect(await cluster.wherry('exec deploy/echo -- cat /etc/resolv.conf')).toContain('nameserver 10.96.0.10');
  expect(await cluster.wherry('doctor')).toContain('a pod on node-1 reaches kubernetes.default');
  if (flag === 'all') {
    await expectPoliciesEnforced(cluster);
    await expectAddonsWork(cluster, INGRESS_PORT);
  }
});
