// An experiment on machines that its run makes and removes.
import { rmSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { testFolder } from '../../harness/test-folder.ts';
import { docker, TestMachines } from './test-machines.ts';

const cluster = new TestMachines('machines-lab');
const file = testFolder('machines-own.yaml');
const leftOver = () => docker('ps', '--all', '--quiet', '--filter=name=machines-own');

afterAll(() => {
  rmSync(file, { force: true });
  rmSync(cluster.home, { recursive: true, force: true });
});

const EXPERIMENT = `
title: Faults on machines
cluster: { nodes: 1, kubeSchedulerArg: [kube-api-burst=123] }
steps:
  - run: get pod kube-scheduler-control-plane-1 -n kube-system -o yaml
    matches: --kube-api-burst=123
  - until: { leader: scheduler }
    within: 5m
  - fault: partition
    target: [apiserver, store]
    for: 20m
    name: cut
  - until: { fact: scheduler exited, since: cut }
    within: 5m
  - stop: cut
  - until: { event: '^scheduler-1: became leader', logged: true }
    within: 10m
  - fault: kill
    target: kubelet-node-1
    for: 20m
    name: killed
  - assert: { daemon: kubelet-node-1, state: gone }
    for: 15s
  - stop: killed
  - until: { run: store status, matches: 'store-1 .* leader' }
  - fault: kill
    target: store,dns,proxy-node-1
    for: 20m
    name: held
  - assert: { daemon: store-1, state: gone }
    for: 15s
  - assert: { daemon: proxy-node-1, state: gone }
    for: 1s
  - stop: held
  - until: { run: 'get pod etcd-control-plane-1 -n kube-system -o yaml', matches: 'exitCode: 137[^]*restartCount: 1' }
    within: 5m
  - until: { leader: scheduler }
    within: 5m
  - fault: partition
    target: [scheduler, apiserver]
    for: 20m
    name: alone
  - until: { fact: scheduler exited, since: alone }
    within: 5m
  - run: wait node control-plane-1 --for=condition=Ready
  - stop: alone
`;

test.each(['none', 'all'])('with --official %s, a run has its flags, hits, logs and restarts', async (official) => {
  writeFileSync(file, EXPERIMENT);
  const flags = official === 'all' ? ['--official', official] : [];
  const result = JSON.parse(await cluster.wherry(['lab', 'run', file, '--kubeadm', ...flags, '--yes', '-o', 'json']));
  expect(result.faults.map(({ hits }) => hits > 0)).toEqual([true, true, true, true]);
  expect(result.gaps).toBeUndefined();
  const restart = { daemon: 'scheduler-1', restartedBy: 'the kubelet of control-plane-1' };
  expect(result.exits).toContainEqual(expect.objectContaining(restart));
  expect(await leftOver()).toBe('');
});

test('what machines cannot honour is refused before any is made', async () => {
  const [{ name }] = JSON.parse(await cluster.wherry('lab bugs -o json'));
  const { code, stderr } = await cluster.attempt(`lab run node-dies --kubeadm --bug ${name}`);
  expect([code, stderr]).toEqual([1, expect.stringContaining(`Cannot make machines with the bug ${name}`)]);
});
