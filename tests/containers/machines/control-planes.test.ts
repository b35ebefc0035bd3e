// Three control planes, on an engine of their own that the test can restart.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { OwnMachine } from '../../lab/own-machine.ts';
import { docker, ETCDCTL, FIRST, SLOW, TestMachines } from './test-machines.ts';

const host = new OwnMachine('machines-engine');
const cluster = new TestMachines('machines-three');

/** As a distribution runs it: without --live-restore, so that its containers stop with it. */
const RESTART_ENGINE = `
pid=$(cat /run/docker.pid)
command=$(tr '\\0' ' ' </proc/$pid/cmdline | sed 's/--live-restore//')
kill $pid
while [ -e /proc/$pid ]; do sleep 0.2; done
setsid $command >/dev/null 2>&1 </dev/null &
until docker version >/dev/null 2>&1; do sleep 0.5; done`;

beforeAll(async () => {
  rmSync(cluster.home, { recursive: true, force: true });
  // That engine has no network, so it gets the image from this one.
  const tag = 'wherry-test/machine:three';
  const archive = testFolder('machine-image.tar');
  await cluster.wherry(`node image --tag ${tag}`);
  try {
    await docker('save', '--output', archive, ...JSON.parse(await docker('inspect', tag))[0].RepoTags);
    await host.start();
    await host.wherry('engine', 'start', '--yes');
    await host.run('sh', '-ec', RESTART_ENGINE);
    await host.run('docker', 'load', '--input', archive);
  } finally {
    rmSync(archive, { force: true });
    await docker('rmi', tag);
  }
  cluster.launch = (words, options) => host.attemptCommand(['sh', join(repository, 'wherry'), ...words], options);
  await cluster.create('--control-planes 3 --nodes 0');
  await write('first');
});

afterAll(() => cluster.remove().finally(() => host.remove()));

const written: string[] = [];

async function write(name: string) {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, labels: { test: 'yes' } } });
  await eventually(`${name} is written`, () => cluster.wherry('apply -f - --request-timeout 10s', { input }), SLOW);
  written.push(`configmap/${name}`);
}

async function expectWhole() {
  await cluster.healthy();
  const names = await cluster.wherry('get configmaps -l test -o name');
  expect(names.trim().split('\n')).toEqual(written.toSorted());
  expect((await cluster.on(FIRST, `${ETCDCTL} member list`)).match(/, started, .*, false$/gm)).toHaveLength(3);
}

const bootId = () => cluster.on(FIRST, 'cat /proc/sys/kernel/random/boot_id');

test.each(['kill-node store-leader', 'partition store-leader store-followers'])(
  'writes go on during %s',
  async (fault) => {
    await cluster.wherry(`fault add ${fault} --for 10m`);
    await write(fault.split(' ')[0]);
    expect((await cluster.status()).healthy).toBe(false);
    await cluster.wherry('fault clear --all');
    await expectWhole();
  },
);

test('they survive down and up', async () => {
  const before = await bootId();
  await cluster.wherry('down');
  await cluster.wherry('up');
  expect(await bootId()).not.toBe(before);
  await write('after-up');
  await expectWhole();
});

test('they come back by themselves after a restart of the engine', async () => {
  const before = await bootId();
  await host.run('sh', '-ec', RESTART_ENGINE);
  await write('after-restart');
  await expectWhole();
  expect(await bootId()).not.toBe(before);
});

test('the first one is reset, and up lets it join again', async () => {
  await cluster.on(FIRST, 'kubeadm reset --force');
  expect(await cluster.on('control-plane-2', `${ETCDCTL} member list`)).not.toContain(FIRST);
  await eventually('its Node is deleted', () => cluster.wherry(`delete node ${FIRST} --ignore-not-found`), SLOW);
  await cluster.wherry('up');
  await expectWhole();
  const range = await cluster.wherry(`get node ${FIRST} -o jsonpath={.spec.podCIDR}`);
  expect(await cluster.on(FIRST, 'cat /etc/cni/net.d/*')).toContain(range);
});
