import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

it('three members serve the directories that etcdctl restored, also after a kill', async () => {
  const store = await StoreProcesses.make(3);
  onTestFinished(() => store.close());
  const killAll = () => Promise.all([0, 1, 2].map((index) => store.stop(index, 'SIGKILL')));
  const backup = join(store.folder, 'backup.db');
  const ctl = await Etcdctl.of(store, 0);
  store.startAll();
  await eventually('a leader', () => ctl.lines('put', '/saved', '1'));
  await ctl.lines('snapshot', 'save', backup);
  await ctl.lines('put', '/later', '2');
  await killAll();

  const cluster = store.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`);
  for (const { name, peerUrl } of store.members) {
    const dataDir = join(store.folder, name);
    await rm(dataDir, { recursive: true });
    const own = [`--name=${name}`, `--data-dir=${dataDir}`, `--initial-advertise-peer-urls=${peerUrl}`];
    await ctl.lines(
      'snapshot',
      'restore',
      backup,
      ...own,
      `--initial-cluster=${cluster}`,
      '--initial-cluster-token=new',
    );
  }
  // As in kubeadm's first manifest, the flags name no other member.
  for (const index of cluster.keys()) {
    store.start(index, `--initial-cluster=${cluster[index]}`);
  }
  await eventually('a leader', () => ctl.lines('put', '/restored', '3'));
  await killAll();

  store.startAll();
  for (const index of cluster.keys()) {
    const member = await Etcdctl.of(store, index);
    const found = await eventually('a leader', () => member.lines('get', '/', '--prefix'));
    expect(found).toEqual(['/restored', '3', '/saved', '1']);
  }
  const { members } = await ctl.json('member', 'list');
  expect(members.map(({ name, peerURLs }) => `${name}=${peerURLs}`).sort()).toEqual(cluster);
});
