import { readYaml } from '@wherry/client';
import { expect, test } from 'vitest';
import { kubeadmConfig } from './installer/kubeadm-config.ts';
import { tunedFile, tuningFor } from './tuning.ts';

const wanted = (shape = {}, more = {}) => ({
  shape,
  profile: 'upstream',
  bugs: [],
  ...more,
});

test("the file's flags, the profile and the mitigations reach kubeadm's configuration", () => {
  const shape = {
    etcdArg: ['election-timeout=2000'],
    kubeApiserverArg: ['default-unreachable-toleration-seconds=7'],
    mitigations: ['fail-fast', 'leader-only'],
  };
  const tuning = tuningFor(wanted(shape, { profile: 'fast' }), ['etcd', 'kube-controller-manager']);
  const text = tunedFile(kubeadmConfig({ kubernetes: 'v1', coredns: 'v2', etcd: '3' }, true), tuning);
  const [cluster, init, kubelet] = text.split('---\n').map((document) => readYaml(document).value);
  const flags = ({ extraArgs }) => Object.fromEntries(extraArgs.map(({ name, value }) => [name, value]));
  expect(cluster.etcd.local).toEqual({ imageTag: '3', extraArgs: [{ name: 'election-timeout', value: '2000' }] });
  expect(flags(cluster.apiServer)).toMatchObject({
    'default-not-ready-toleration-seconds': '2',
    'default-unreachable-toleration-seconds': '7',
    mitigation: 'leader-only,fail-fast',
  });
  expect(flags(cluster.controllerManager)).toHaveProperty('node-monitor-grace-period', '4s');
  expect(flags(cluster.controllerManager)).not.toHaveProperty('namespace-deletion-delay');
  expect(init.nodeRegistration).toMatchObject({ ignorePreflightErrors: expect.any(Array), kubeletExtraArgs: [{}] });
  expect(kubelet).toMatchObject({ failSwapOn: false, nodeLeaseDurationSeconds: 4, nodeStatusUpdateFrequency: '1s' });
});

test.each([
  [{}, { bugs: ['some-bug'] }, [], 'with the bug some-bug'],
  [{ mitigations: ['dns-failover'] }, {}, [], 'with the mitigation dns-failover'],
  [{ mitigations: ['early-election'] }, {}, ['etcd'], 'with the mitigation early-election'],
  [{ dns: 3 }, {}, [], 'with 3 DNS servers'],
  [{ kubeProxyArg: ['v=4'] }, {}, [], 'with a kubeProxyArg'],
  [{ kubeletArg: ['cpu=4'] }, {}, ['kubelet'], 'with a nodeCpu'],
])('%j %j with the official %j is refused', (shape, more, official, message) => {
  expect(() => tuningFor(wanted(shape, more), official)).toThrow(message);
});
