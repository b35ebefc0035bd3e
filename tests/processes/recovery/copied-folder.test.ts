// Copies and moves of a cluster's folder. The tests run in order, on one original.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { succeed } from '../../harness/run.ts';
import { createSecret, encryptedCluster, secretNames } from './encrypted-cluster.ts';

const original = encryptedCluster('original', 17_841, ['--stores=3']);
const copy = encryptedCluster('copy', 17_842);
const twin = join(copy.home, 'original');

const copyFolder = (from, to) => succeed('cp', ['-a', from, to]);
const pids = async () => (await original.daemons()).map(({ pid }) => pid);
/** Runs a command of the original's name in the other home. */
const inOtherHome = (...args) =>
  original.wherry(args, { environment: { WHERRY_HOME: copy.home, KUBECONFIG: undefined } });

beforeAll(async () => {
  mkdirSync(copy.home, { recursive: true });
  await copy.down();
  await original.up();
  await createSecret(original, 'before');
});
afterAll(async () => {
  await inOtherHome('down', '--delete');
  for (const cluster of [copy, original]) {
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  }
});

test('commands in a copy are refused, and deleting it leaves the original running', async () => {
  const before = await pids();
  await copyFolder(original.path(), twin);
  for (const args of [
    ['status'],
    ['daemon', 'kill', 'store-1'],
    ['create', 'configmap', 'x'],
    ['up', '--port=17841'],
  ]) {
    expect(await inOtherHome(...args)).toMatchObject({ code: 1, stderr: expect.stringContaining('a copy of') });
  }
  expect((await inOtherHome('down', '--delete')).code).toBe(0);
  expect(existsSync(twin)).toBe(false);
  expect(await pids()).toEqual(before);
});

test('a copy under another name runs beside the original, and their stores stay apart', async () => {
  const before = await pids();
  const token = (await original.wherryOk(['token', 'create'])).trim();
  await copyFolder(original.path(), copy.path());
  await copy.wherryOk(['up']);
  for (const name of ['ca.key', 'front-proxy-ca.key', 'sa.key']) {
    expect(copy.read(`pki/${name}`), name).not.toBe(original.read(`pki/${name}`));
  }
  expect(await copy.wherryOk(['token', 'list'])).not.toContain(token);
  await original.wherryOk(['token', 'delete', token]);
  // The others now try the address that this member has in the original.
  await copy.wherryOk(['daemon', 'kill', 'store-1']);
  await copy.wherryOk(['daemon', 'start', 'store-1']);
  await createSecret(copy, 'in-copy');
  await createSecret(original, 'in-original');
  expect(await secretNames(copy)).toEqual(['before', 'in-copy']);
  expect(await secretNames(original)).toEqual(['before', 'in-original']);
  expect(readFileSync(copy.path('pki/etcd/ca.crt'))).not.toEqual(readFileSync(original.path('pki/etcd/ca.crt')));
  await copy.down();
  expect(await pids()).toEqual(before);
});

test('a link to the folder is the same cluster', async () => {
  const before = await pids();
  symlinkSync(original.path(), twin);
  expect(await inOtherHome('up')).toMatchObject({ code: 0, stderr: expect.stringContaining('runs already') });
  expect((await inOtherHome('down', '--delete')).stderr).toContain('is only a link');
  rmSync(twin);
  expect(await pids()).toEqual(before);
});

test('a copy of a stopped cluster leaves the ports to the original', async () => {
  await original.wherryOk(['down']);
  await copyFolder(original.path(), twin);
  expect((await inOtherHome('up')).code).toBe(0);
  await original.wherryOk(['up']);
  expect((await inOtherHome('down', '--delete')).code).toBe(0);
});

test('a copy that replaces the running original starts with its own data', async () => {
  await copyFolder(original.path(), twin);
  await createSecret(original, 'later');
  rmSync(original.path(), { recursive: true });
  renameSync(twin, original.path());
  await original.wherryOk(['up']);
  expect(await secretNames(original)).toEqual(['before', 'in-original']);
});

test('a folder that is renamed while it runs keeps its data and its port', async () => {
  renameSync(original.path(), copy.path());
  if (process.platform === 'linux') {
    expect((await original.wherry(['down', '--delete'])).stderr).toContain('was moved');
  }
  await copy.wherryOk(['up']);
  expect(copy.credentials().server).toContain(':17841');
  expect(await secretNames(copy)).toEqual(['before', 'in-original']);
});

test.skipIf(process.platform !== 'linux' || process.getuid() !== 0)(
  'data on a mount point is not reported as removed',
  async () => {
    await copy.wherryOk(['down']);
    for (const name of ['node-1', 'store-1']) {
      mkdirSync(copy.path('data', name), { recursive: true });
      await succeed('mount', ['--bind', copy.path('data', name), copy.path('data', name)]);
    }
    mkdirSync(copy.path('data/node-1/pods'));
    const refused = await copy.wherry(['down', '--delete']);
    await succeed('umount', [copy.path('data/store-1')]);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('store-1 is a mount point') });
    // The mount of a kubelet's folder is the cluster's own.
    await copy.wherryOk(['down', '--delete']);
    expect(existsSync(copy.path())).toBe(false);
  },
);
