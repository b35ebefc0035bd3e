// The real etcd, started in a data directory of the store.
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ensureProgram } from '../../harness/debian.ts';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { run } from '../../harness/run.ts';
import { freePorts, StoreProcesses } from '../../harness/store-processes.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

const fromDebian = (release: 'trixie' | 'testing') => async () =>
  join(await unpackedPackage('etcd-server', release), 'usr/bin/etcd');

async function installed(): Promise<string> {
  await ensureProgram('etcd', 'etcd-server');
  return 'etcd';
}

describe.each([
  ['the host', installed],
  ['Debian 13', fromDebian('trixie')],
  ["Debian's testing", fromDebian('testing')],
])('the etcd of %s', (_, find) => {
  it('refuses however it is started, and the store serves its keys afterwards', async () => {
    const etcd = await find();
    const store = await StoreProcesses.make(1);
    onTestFinished(() => store.close());
    const ctl = await Etcdctl.of(store);
    const dataDir = join(store.folder, 'store-1');
    const [client, peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
    const start = (...flags: string[]) => {
      const urls = [
        `--listen-client-urls=${client}`,
        `--advertise-client-urls=${client}`,
        `--listen-peer-urls=${peer}`,
      ];
      const member = [`--initial-advertise-peer-urls=${peer}`, `--initial-cluster=default=${peer}`];
      return run(etcd, [`--data-dir=${dataDir}`, ...urls, ...member, ...flags], { timeoutMs: 30_000 });
    };
    store.startAll();
    await eventually('a leader', () => ctl.lines('put', '/kept', '1'));

    for (const flags of [
      ['--experimental-initial-corrupt-check=true', '--snapshot-count=10000'],
      ['--force-new-cluster'],
      [`--wal-dir=${join(store.folder, 'wal')}`],
    ]) {
      await store.stop(0, 'SIGKILL');
      for (const name of ['snap', 'wal']) {
        await rm(join(dataDir, 'member', name), { recursive: true, force: true });
      }
      // The second start finds the files of the first, as in a pod that restarts.
      for (const more of [[], [], ['--initial-cluster-state=existing']]) {
        const { code, stderr } = await start(...flags, ...more);
        expect(stderr).toContain('member/.touch: is a directory');
        expect(code).toBe(1);
      }
      store.startAll();
      expect(await eventually('a leader', () => ctl.lines('get', '/', '--prefix'))).toEqual(['/kept', '1']);
    }
    expect(await readdir(dataDir)).toEqual(['member']);
  });
});
