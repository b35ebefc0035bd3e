// The only member's log loses acknowledged writes. The tests run in order, on one cluster.
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSecret, encryptedCluster, secretNames } from './encrypted-cluster.ts';

const cluster = encryptedCluster('lost-log', 17_847, ['--stores=1'], ['discovery failed']);
const backup = join(cluster.home, 'backup.db');
const segments = () => globSync(cluster.path('data/store-1/member/*.wal')).sort();

beforeAll(async () => {
  await cluster.up();
  await createSecret(cluster, 'first');
  await cluster.wherryOk(['store', 'snapshot', 'save', backup]);
  await createSecret(cluster, 'second');
  await createSecret(cluster, 'third');
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true, force: true });
});

test('a zeroed log stops the member, and recover goes on only if the loss is accepted', async () => {
  await cluster.wherryOk(['daemon', 'kill', 'store-1']);
  const log = segments().at(-1) ?? '';
  const bytes = readFileSync(log);
  writeFileSync(log, bytes.fill(0, bytes.indexOf('secrets/default/third')));
  expect(await cluster.wherry(['daemon', 'start', 'store-1'])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/\.wal is corrupt at byte .*"wherry store recover --accept-data-loss"/),
  });
  expect((await cluster.wherry(['store', 'recover', '--yes'])).code).toBe(1);
  expect(await cluster.wherryOk(['store', 'recover', '--accept-data-loss', '--yes'])).toContain('is lost');
  await createSecret(cluster, 'later');
  expect(await secretNames(cluster)).toEqual(['first', 'later', 'second']);
});

test('without a log, up fails, and the snapshot or a backup brings the cluster back', async () => {
  const loseLog = async () => {
    await cluster.wherryOk(['down']);
    for (const segment of segments()) {
      rmSync(segment);
    }
    expect((await cluster.wherry(['up'])).stderr).toContain('the log is missing');
  };
  await loseLog();
  await cluster.wherryOk(['store', 'recover', '--accept-data-loss', '--yes']);
  await cluster.wherryOk(['up']);
  expect(await secretNames(cluster)).toEqual(['first', 'second']);
  await loseLog();
  await cluster.wherryOk(['store', 'snapshot', 'restore', backup]);
  await cluster.wherryOk(['up']);
  expect(await secretNames(cluster)).toEqual(['first']);
});
