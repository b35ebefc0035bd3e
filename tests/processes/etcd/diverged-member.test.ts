// etcd's page "Data Corruption", on the store and on etcd 3.5.
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

const DIVERGED = 2;

const programs = {
  'the store': (flags) => StoreProcesses.make(3, ['--stand-in', ...flags]),
  etcd: async (flags) =>
    StoreProcesses.make(3, flags, [join(await unpackedPackage('etcd-server', 'trixie'), 'usr/bin/etcd')]),
};

/** Restores all members, the last from a copy of the backup in which a value was changed. Starts the others. */
async function divergedCluster(store: StoreProcesses) {
  onTestFinished(() => store.close());
  const ctl = await Etcdctl.of(store, 0);
  const [backup, changed] = ['backup.db', 'changed.db'].map((name) => join(store.folder, name));
  store.startAll();
  await eventually('a leader', () => ctl.lines('put', 'key', 'right'));
  await ctl.lines('snapshot', 'save', backup);
  await writeFile(changed, (await readFile(backup, 'latin1')).replaceAll('right', 'wrong'), 'latin1');
  await Promise.all([0, 1, 2].map((index) => store.stop(index, 'SIGKILL')));
  const cluster = `--initial-cluster=${store.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`)}`;
  for (const [index, { name, peerUrl }] of store.members.entries()) {
    const dataDir = join(store.folder, name);
    await rm(dataDir, { recursive: true });
    const own = [`--name=${name}`, `--data-dir=${dataDir}`, `--initial-advertise-peer-urls=${peerUrl}`, cluster];
    await ctl.lines('snapshot', 'restore', index === DIVERGED ? changed : backup, '--skip-hash-check', ...own);
  }
  store.start(0);
  store.start(1);
  const members = await eventually('a leader', () => ctl.lines('member', 'list'));
  await eventually('a leader', () => ctl.lines('put', 'other', '1'));
  const [id] = members.find((line) => line.includes(store.members[DIVERGED].peerUrl)).split(',');
  const alarms = async () => (await ctl.lines('alarm', 'list')).join().trim();
  return {
    ctl,
    id,
    diverged: await Etcdctl.of(store, DIVERGED),
    logs: (text) => eventually(text, async () => expect(store.output).toContain(text)),
    isAlarmed: () => expect.poll(alarms).toBe('alarm:CORRUPT'),
  };
}

describe.each(Object.entries(programs))('%s', (_, make) => {
  it('finds a diverged member by the periodic check, refuses writes, and works once that is replaced', async () => {
    const store = await make(['--experimental-corrupt-check-time=1s']);
    const { ctl, diverged, id, logs, isAlarmed } = await divergedCluster(store);
    store.start(DIVERGED);
    await isAlarmed();
    await logs('same compact revision then hashes must match');
    for (const write of ['put a 1', 'del key', 'lease grant 60', 'compact 2']) {
      expect(await ctl.failure(...write.split(' '))).toContain('etcdserver: corrupt cluster');
    }
    expect(await ctl.lines('get', 'key')).toEqual(['key', 'right']);
    expect(await diverged.lines('get', 'key')).toEqual(['key', 'wrong']);

    await store.stop(DIVERGED, 'SIGTERM');
    await rm(join(store.folder, 'store-3'), { recursive: true });
    await eventually('the removal', () => ctl.lines('member', 'remove', id));
    const peerUrls = `--peer-urls=${store.members[DIVERGED].peerUrl}`;
    await eventually('the addition', () => ctl.lines('member', 'add', 'store-3', peerUrls));
    store.start(DIVERGED, '--initial-cluster-state=existing');
    expect(await eventually('it serves', () => diverged.lines('get', 'key'))).toEqual(['key', 'right']);
    await ctl.lines('alarm', 'disarm');
    await diverged.lines('put', 'a', '1');
  });

  it('finds it by the hash of a compaction, and by the initial check', async () => {
    const store = await make([
      '--experimental-compact-hash-check-enabled',
      '--experimental-compact-hash-check-time=1s',
    ]);
    const { ctl, diverged, logs, isAlarmed } = await divergedCluster(store);
    store.start(DIVERGED, '--experimental-initial-corrupt-check');
    expect(await store.ended(DIVERGED)).toBe(1);
    await logs('found different hash values from remote peer');
    await logs('found data inconsistency with peers');

    store.start(DIVERGED);
    await eventually('it serves', () => diverged.lines('get', 'key'));
    await ctl.lines('compact', '3');
    await isAlarmed();
    await logs('failed compaction hash check');
  });
});

// etcd replays its WAL instead, which lacks the keys of a restored backup.
it("the store takes the leader's data once member/snap is moved away, and keeps its own without a leader", async () => {
  const store = await programs['the store'](['--experimental-corrupt-check-time=1s']);
  const { ctl, diverged, logs, isAlarmed } = await divergedCluster(store);
  const purge = async (copy) => {
    await store.stop(DIVERGED, 'SIGKILL');
    await rename(join(store.folder, 'store-3/member/snap'), join(store.folder, copy));
    store.start(DIVERGED, '--initial-cluster-state=existing');
  };
  const value = () => eventually('it serves', () => diverged.lines('get', 'key'));
  store.start(DIVERGED);
  await isAlarmed();
  await purge('first');
  expect(await value()).toEqual(['key', 'right']);
  await ctl.lines('alarm', 'disarm');
  await diverged.lines('put', 'key', 'later');

  await Promise.all([0, 1].map((index) => store.stop(index, 'SIGKILL')));
  await purge('second');
  await logs('no leader has sent a snapshot; keeping the data');
  store.start(0);
  expect(await value()).toEqual(['key', 'later']);
});
