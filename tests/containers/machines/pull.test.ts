// `kubeadm config images pull`, which init, join and upgrade recommend, beside a registry that has all of kubeadm's names.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { imageDigests, startMockRegistry } from './mock-registry.ts';
import { savedIndex } from './saved-index.ts';
import { FIRST, SLOW, TestMachines } from './test-machines.ts';

const CONFIG = '--config /etc/kubernetes/kubeadm.yaml';

/** Pulls with each of the flags, and expects that every image which the machine had is still the same. */
async function expectHarmlessPulls(cluster: TestMachines, variants: readonly string[]): Promise<void> {
  const before = await imageDigests(cluster, FIRST);
  expect(Object.keys(before).join()).toMatch(/coredns.*etcd.*kube-apiserver.*pause/);
  for (const flags of variants) {
    expect(await cluster.on(FIRST, `kubeadm config images pull ${flags}`)).toContain('Pulled registry.k8s.io/etcd:');
  }
  expect(await imageDigests(cluster, FIRST)).toMatchObject(before);
}

describe('a bare machine', () => {
  const cluster = new TestMachines('machines-pull');
  const variants = ['', CONFIG, '--kubernetes-version v1.37.0'];
  beforeAll(() => cluster.create('--bare --nodes 0'));
  afterAll(() => cluster.remove());

  test('pulls its own images without any registry, also one that was removed', async () => {
    const before = await imageDigests(cluster, FIRST);
    await cluster.on(FIRST, 'ctr -n k8s.io images rm registry.k8s.io/kube-scheduler:v1.37.0');
    await expectHarmlessPulls(cluster, [CONFIG]);
    expect(await imageDigests(cluster, FIRST)).toEqual(before);
  });

  test('loads an archive whose index lists platforms that it lacks', async () => {
    const archive = join(cluster.home, 'saved.tar');
    writeFileSync(archive, await savedIndex('example.com/saved:1'));
    expect(await cluster.wherry(`image load ${archive}`)).toBe(`Loaded example.com/saved:1 on ${FIRST}\n`);
  });

  test('keeps them before init, and gets others from the registry', async () => {
    await startMockRegistry(cluster, FIRST);
    await expectHarmlessPulls(cluster, variants);
    expect(await imageDigests(cluster, FIRST)).toHaveProperty(['registry.k8s.io/kube-apiserver:v1.37.3']);
    await cluster.on(FIRST, `kubeadm init ${CONFIG}`);
    await cluster.wherry('up');
    await cluster.wherry('create configmap kept');
  });

  test('keeps them while it runs, so that its containers can start again', async () => {
    await expectHarmlessPulls(cluster, variants);
    const before = await cluster.on(FIRST, 'pgrep -x etcd');
    await cluster.on(FIRST, 'kill -KILL $(pgrep -x "etcd|kube-apiserver|coredns")');
    const isReplaced = async () => expect(await cluster.on(FIRST, 'pgrep -x etcd')).not.toBe(before);
    await eventually('the store has started again', isReplaced, SLOW);
    await cluster.healthy();
    expect(await cluster.wherry('get configmap kept -o name')).toBe('configmap/kept\n');
  });

  test('keeps its data and its images after a boot', async () => {
    await cluster.wherry('down');
    await cluster.wherry('up');
    await cluster.healthy();
    expect(await cluster.wherry('get configmap kept -o name')).toBe('configmap/kept\n');
    await expectHarmlessPulls(cluster, [CONFIG]);
  });
});

describe('an upgradable machine', () => {
  const cluster = new TestMachines('machines-pull-upgrade');
  beforeAll(() => cluster.create('--upgradable --nodes 0'));
  afterAll(() => cluster.remove());

  test('is upgraded to Wherry after a pull of both versions', async () => {
    const next = (await cluster.on(FIRST, 'cat /usr/local/lib/wherry-programs/next-version')).trim();
    await startMockRegistry(cluster, FIRST);
    await expectHarmlessPulls(cluster, ['', CONFIG, `--kubernetes-version ${next}`]);
    await cluster.on(FIRST, `kubeadm upgrade apply ${next} --force --ignore-preflight-errors=SystemVerification`);
    await cluster.healthy();
    const { daemons } = await cluster.status();
    expect(daemons).toContainEqual(expect.objectContaining({ program: 'kube-apiserver', implementation: 'wherry' }));
  });
});
