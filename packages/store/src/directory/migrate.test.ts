import { mkdtemp, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readProcess, seededRandom, silentLogger, systemClock } from '@wherry/daemon';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parseInitialCluster } from '../replica/identity.ts';
import { recoverMember } from '../replica/recovery.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { recover } from '../wal/recovery.ts';
import { Wal } from '../wal/wal.ts';
import { lockDirectory } from './data-lock.ts';
import { migrateClusterState } from './migrate.ts';

it.each([
  ['symlink', symlink],
  ['file', (text, path) => writeFile(path, text)],
])('the %s LOCK holds while its process runs', async (_, write) => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-lock-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const { pid, ppid, platform } = process;
  const parts = { pid, platform, clock: systemClock, random: seededRandom(1), logger: silentLogger };
  const path = join(folder, 'LOCK');
  for (const startTime of [readProcess(ppid).startTime, '']) {
    await write(`${ppid} ${startTime}`, path);
    await expect(lockDirectory(folder, parts)).rejects.toThrow(`process ${ppid} is using it`);
    await rm(path);
  }
  await write(`${ppid} earlier`, path);
  onTestFinished(await lockDirectory(folder, parts));
  expect(await readdir(folder)).toEqual(['member']);
});

describe('a log without cluster state', () => {
  /** From name, address and the default token. */
  const identity = { clusterId: 0x8ee352d4ef8ad, memberId: 0x828be2f79e043 };
  const entries = [{ index: 1, term: 1, data: Buffer.from('acknowledged') }];
  const hardState = { term: 1, vote: identity.memberId, commit: 1 };

  async function formerDisk(seed = 1) {
    const random = seededRandom(seed);
    const disk = new SimulatedDisk({ random: () => random.next() });
    const wal = await Wal.open(disk, identity, await recover(disk));
    await wal.append({ entries, hardState });
    await wal.close();
    return disk;
  }

  function open(disk, port, initialClusterToken?) {
    const initialCluster = parseInitialCluster([1, 2, 3].map((n) => `m${n}=https://10.0.0.${n}:${port}`).join());
    const flags = { name: 'm1', dataDir: '/data', initialCluster, initialClusterToken };
    return recoverMember(disk, (owner) => migrateClusterState(flags, owner), silentLogger);
  }

  it('needs its former address once', async () => {
    const disk = await formerDisk();
    await expect(open(disk, 9999)).rejects.toThrow('start it once more with its former --name, --initial-cluster');
    expect((await open(disk, 2380, 'new')).identity).toEqual(identity);
    const later = await open(disk, 9999);
    expect(later.identity).toEqual(identity);
    expect(later.persisted.snapshot.configuration.voters.length).toBe(3);
  });

  it.each([1, 2, 3, 4, 5])('loses nothing if the power fails at any step of its migration (seed %i)', async (seed) => {
    let crashes = 0;
    for (let step = 1; crashes === step - 1; step++) {
      const disk = await formerDisk(seed);
      const crashed = Promise.withResolvers();
      let operations = 0;
      const onOperation = () => {
        operations++;
        if (operations !== step) {
          return;
        }
        disk.crash();
        crashes++;
        crashed.resolve();
      };
      await Promise.race([open(disk.mount({ onOperation }), 2380), crashed.promise]);
      const next = await open(disk.mount({ onOperation: () => {} }), 2380);
      expect(next).toMatchObject({ identity, persisted: { entries, hardState } });
      expect(next.cluster.members.map(({ name }) => name).sort()).toEqual(['m1', 'm2', 'm3']);
    }
    expect(crashes).toBeGreaterThan(2);
  });
});
