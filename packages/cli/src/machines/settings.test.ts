import { expect, test } from 'vitest';
import { applyFlags } from './settings.ts';

const existing = applyFlags({ controlPlanes: 3, nodes: 1, official: 'kubelet,etcd', publish: ['80:30080'] }, undefined);

test('omitted flags keep their values, and workers and ports can be added', () => {
  expect(applyFlags({}, existing)).toEqual(existing);
  expect(
    applyFlags({ nodes: 2, official: 'etcd,kubelet', publish: ['80-', '81'], failures: 'upstream' }, existing),
  ).toEqual({
    ...existing,
    nodes: 2,
    published: [{ port: 81, target: 81 }],
  });
});

test('"all" includes kubelet and proxy, and a program has both of its names', () => {
  expect(applyFlags({ official: 'all' }, undefined).official).toHaveLength(6);
  expect(applyFlags({ official: 'proxy,kube-scheduler' }, undefined).official).toEqual([
    'kube-scheduler',
    'kube-proxy',
  ]);
});

test.each([
  [{ controlPlanes: 0 }, 'must be from 1 to 5'],
  [{ nodes: 21 }, 'at most 20'],
  [{ official: 'dns' }, '--official has no "dns"'],
  [{ cni: 'bridge' }, '--cni is ptp, or none'],
  [{ stores: 3 }, 'Cannot use --stores with --kubeadm: each of --control-planes'],
  [{ failures: 'mitigated' }, 'machines fail as upstream does'],
  [{ kubeApiserverArg: ['v=4'] }, 'Cannot use --kube-apiserver-arg with --kubeadm: change the files'],
  [{ controlPlanes: 1 }, 'Cannot change --control-planes, which is 3'],
  [{ nodes: 0 }, 'Cannot lower --nodes, which is 1'],
  [{ official: 'none' }, 'Cannot change --official, which is etcd,kubelet'],
  [{ cni: 'none' }, 'Cannot change --cni'],
  [{ bare: true }, 'Cannot make machines bare'],
])('%j is refused', (flags, message) => {
  expect(() => applyFlags(flags, existing)).toThrow(message);
});

test('an upgradable cluster begins on the official programs, with either store, and stays upgradable', () => {
  const upgradable = applyFlags({ upgradable: true }, undefined);
  expect(upgradable.official).toHaveLength(6);
  expect(applyFlags({}, upgradable)).toEqual(upgradable);
  const withStore = { upgradable: true, official: 'apiserver,scheduler,controller-manager,proxy,kubelet' };
  expect(applyFlags(withStore, undefined).official).not.toContain('etcd');
  expect(() => applyFlags({ upgradable: true, official: 'etcd' }, undefined)).toThrow('--official can omit only etcd');
  expect(() => applyFlags({ upgradable: true }, existing)).toThrow('Cannot make a cluster upgradable');
});
