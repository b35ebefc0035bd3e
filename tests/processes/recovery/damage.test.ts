// Lost and damaged files, lost keys and a full disk. The tests run in order, on one cluster.
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  globSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { LOG_BYTES_MAX } from '@wherry/daemon';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { mountSmallDisk } from '../../harness/small-disk.ts';
import { createSecret, encryptedCluster, secretNames } from './encrypted-cluster.ts';

const cluster = encryptedCluster('damage', 17_813, ['--stores=3']);
const backup = join(cluster.home, 'backup.db');
const keysFile = cluster.path('pki/encryption-config.json');
const isRoot = process.platform === 'linux' && process.getuid() === 0;
let unmount = async () => {};

const fails = async (args, message) =>
  expect(await cluster.wherry(args)).toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
const secretsCheck = async () =>
  JSON.parse((await cluster.wherry(['doctor', '-o', 'json'])).stdout).checks.find(({ name }) => name === 'secrets');

beforeAll(async () => {
  if (isRoot) {
    unmount = await mountSmallDisk(cluster.home, 600);
  }
  await cluster.wherryOk(['down', '--delete']);
});
afterAll(async () => {
  await cluster.wherryOk(['down', '--delete']);
  await unmount();
  rmSync(cluster.home, { recursive: true, force: true });
});

test('a failed first up removes what it made, and nothing else', async () => {
  await cluster.wherryOk(['pki', 'init']);
  const key = readFileSync(cluster.path('pki/ca.key'), 'utf8');
  await fails(['up', ...cluster.upFlags, '--timeout=1ms'], 'Waited');
  expect(globSync('*', { cwd: cluster.path() }).sort()).toEqual(['kubeconfig', 'pki']);
  expect(readFileSync(cluster.path('pki/ca.key'), 'utf8')).toBe(key);
});

test('two ups of one cluster at once both succeed', async () => {
  await Promise.all([1, 2].map(() => cluster.wherryOk(['up', ...cluster.upFlags])));
  await createSecret(cluster, 'first');
});

test('an empty cluster.json is read from its copy, and repaired by up', async () => {
  const before = readFileSync(cluster.path('cluster.json'), 'utf8');
  writeFileSync(cluster.path('cluster.json'), '');
  await cluster.wherryOk(['status']);
  expect((await cluster.wherry(['up'])).stderr).toMatch(/written anew from its copy[\s\S]*everything runs already/);
  expect(readFileSync(cluster.path('cluster.json'), 'utf8')).toBe(before);
});

test('without a copy, a backup can be saved, a failed up loses nothing, and up brings the cluster back', async () => {
  writeFileSync(cluster.path('cluster.json'), '{"na');
  rmSync(cluster.path('cluster.json.copy'));
  await fails(['status'], "The cluster's data is untouched");
  await cluster.wherryOk(['store', 'snapshot', 'save', backup]);
  await cluster.wherryOk(['down']);
  await fails(['reset', '--force'], 'holds a cluster');
  await fails(['up', '--timeout=1ms'], 'Waited');
  await cluster.wherryOk(['up', ...cluster.upFlags.filter((flag) => !/^--(stores|nodes|port|secrets)/.test(flag))]);
  expect(await secretNames(cluster)).toEqual(['first']);
  expect(cluster.credentials().server).toBe('https://127.0.0.1:17813');
});

test('up repairs every file that can be made anew', async () => {
  const files = [
    'run/scheduler-1.json',
    'run/store-1.json',
    'kubeconfig',
    'kubeconfigs/scheduler.conf',
    'audit-policy.yaml',
    'lock',
  ];
  const pki = ['ca.crt', 'sa.pub', 'apiserver.key', 'etcd/peer.crt', 'encryption-config.json'];
  for (const file of [...files, ...pki.map((name) => `pki/${name}`)]) {
    writeFileSync(cluster.path(file), '');
  }
  expect(await cluster.wherry(['status'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('record of store-1'),
  });
  expect((await cluster.wherry(['doctor'])).code).not.toBe(0);
  await cluster.wherryOk(['up']);
  expect(await secretNames(cluster)).toEqual(['first']);
});

test('a damaged backup changes nothing, and one from before a rotation is restored by one command', async () => {
  await cluster.wherryOk(['secrets-encrypt', 'rotate-keys']);
  await createSecret(cluster, 'second');
  const later = `${backup}.later`;
  const damaged = `${backup}.damaged`;
  await cluster.wherryOk(['store', 'snapshot', 'save', later]);
  writeFileSync(damaged, readFileSync(backup).fill(1, 5_000, 5_010));
  await fails(['store', 'snapshot', 'restore', damaged, '--restart'], 'It is damaged');
  expect(await secretNames(cluster)).toEqual(['first', 'second']);
  await cluster.wherryOk(['store', 'snapshot', 'restore', backup, '--restart']);
  expect(await secretNames(cluster)).toEqual(['first']);
  await cluster.wherryOk(['store', 'snapshot', 'restore', later, '--restart']);
  expect(await secretNames(cluster)).toEqual(['first', 'second']);
});

test('up and doctor report Secrets that cannot be decrypted, and up adds a key that it has kept', async () => {
  copyFileSync(globSync(cluster.path('pki/encryption-config.before-*'))[0], keysFile);
  const kept = cluster.path('pki/encryption-keys');
  const aside = join(cluster.home, 'aside');
  renameSync(kept, aside);
  expect(await cluster.wherry(['up'])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/apiserver: a Secret cannot be decrypted: .*secrets\/default\//),
  });
  expect((await cluster.wherry(['get', '--raw', '/readyz'])).stderr).toContain('[-]informer-sync failed');
  expect(await secretsCheck()).toMatchObject({ verdict: 'fail' });
  rmSync(kept, { recursive: true });
  renameSync(aside, kept);
  expect((await cluster.wherry(['up'])).stderr).toContain('adding the kept keys');
  expect(await secretsCheck()).toMatchObject({ verdict: 'ok' });
});

test('after fault clear and daemon start the API answers, and a daemon that ends is a failure', async () => {
  await cluster.wherryOk(['fault', 'add', 'kill', 'apiserver', '--for=5m']);
  await cluster.wherryOk(['fault', 'clear', '--all']);
  expect(await secretNames(cluster)).toEqual(['first', 'second']);
  await cluster.wherryOk(['daemon', 'kill', 'apiserver']);
  appendFileSync(cluster.path('audit-policy.yaml'), ']');
  await fails(['daemon', 'start', 'apiserver'], 'apiserver-1 ended');
  await fails(['up'], 'apiserver-1 ended');
  expect(await cluster.daemons()).toContainEqual(expect.objectContaining({ name: 'apiserver-1', pid: 0 }));
  truncateSync(cluster.path('audit-policy.yaml'), statSync(cluster.path('audit-policy.yaml')).size - 1);
  await cluster.wherryOk(['daemon', 'start', 'apiserver']);
  expect(await secretNames(cluster)).toEqual(['first', 'second']);
});

test("a running daemon's log is rotated", async () => {
  const log = cluster.path('logs/controller-manager-1.jsonl');
  truncateSync(log, LOG_BYTES_MAX);
  await cluster.wherryOk(['create', 'deployment', 'web', '--image=any']);
  await eventually('the rotation', () => expect(statSync(log).size).toBeLessThan(LOG_BYTES_MAX));
  expect(statSync(`${log}.1`).size).toBeGreaterThanOrEqual(LOG_BYTES_MAX);
});

test.skipIf(!isRoot)('on a full disk the daemons go on, and down and down --delete work', async () => {
  // Otherwise the store exits, as etcd does.
  await cluster.wherryOk(['up', '--mitigation=full-disk-alarm']);
  const before = await cluster.daemons();
  const filler = join(cluster.home, 'filler');
  expect(() => {
    for (;;) {
      appendFileSync(filler, Buffer.alloc(8 << 20));
    }
  }).toThrow('ENOSPC');
  // Enough lines to outgrow the last block of each log.
  await cluster.wherryOk(['scale', 'deployment/web', '--replicas=30']);
  await eventually('the pods', async () =>
    expect((await cluster.wherryOk(['get', 'pods', '-o', 'name'])).trim().split('\n')).toHaveLength(30),
  );
  // More than the first segment of the store's log holds.
  const large = (index) => ({ metadata: { name: `large-${index}` }, data: { value: 'x'.repeat(900_000) } });
  const fill = async (client) => {
    for (let index = 0; ; index++) {
      await client.create(resources.configmaps, large(index), { namespace: 'default' });
    }
  };
  await expect(cluster.withClient(fill)).rejects.toThrow('database space exceeded');
  expect((await cluster.daemons()).map(({ pid }) => pid)).toEqual(before.map(({ pid }) => pid));
  await fails(['store', 'snapshot', 'save', backup], 'no space left');
  await cluster.wherryOk(['down']);
  await fails(['up'], 'free some space');
  await cluster.wherryOk(['down', '--delete']);
  expect(existsSync(cluster.path())).toBe(false);
  rmSync(filler);
});

test('a backup outlives its cluster, and gives its key to a new one', async () => {
  await cluster.wherryOk(['down', '--delete']);
  await cluster.wherryOk(['up', ...cluster.upFlags.filter((flag) => !/^--(stores|secrets)/.test(flag))]);
  const kept = join(cluster.home, '.backup-keys');
  const aside = join(cluster.home, 'aside');
  renameSync(kept, aside);
  const restore = ['store', 'snapshot', 'restore', backup, '--restart'];
  await createSecret(cluster, 'of-the-new-cluster');
  const refused = await cluster.wherry(restore);
  expect(refused).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('cannot be decrypted without the key key-'),
  });
  expect(await secretNames(cluster)).toEqual(['of-the-new-cluster']);
  expect(globSync(cluster.path('data/store-1.*'))).toEqual([]);
  renameSync(aside, kept);
  await cluster.wherryOk(restore);
  expect(await secretNames(cluster)).toEqual(['first']);
});
