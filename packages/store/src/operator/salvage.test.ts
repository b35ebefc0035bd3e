import { silentLogger } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { Mvcc } from '../mvcc/mvcc.ts';
import { votersOnly } from '../raft/types.ts';
import { ClusterState } from '../replica/cluster-state.ts';
import { applyCommand, encodeCommand } from '../replica/command.ts';
import { recoverMember } from '../replica/recovery.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { recordBorders } from '../testing/record-borders.ts';
import { watchedDisk } from '../testing/watched-disk.ts';
import { LOG_END } from '../wal/log-end.ts';
import { segmentName } from '../wal/recovery.ts';
import { isSnapshotName, SnapshotWriter } from '../wal/snapshot-file.ts';
import { countKeys, readMemberData } from './member-data.ts';
import { inspectMember, recoverAlone } from './recover.ts';
import { restoreMember, writeState } from './restore.ts';
import { salvageMemberData } from './salvage.ts';

const identity = { clusterId: 7, memberId: 1 };
const LOG = segmentName(1);
const clusterOf = (...ids) =>
  new ClusterState(
    '',
    ids.map((id) => ({ id, name: `m${id}`, peerUrls: [], clientUrls: [] })),
  );
const put = (index) => ({ kind: 'put', request: { key: `key-${index}`, value: Buffer.from('a') } });
const indexes = (count) => Array.from({ length: count }, (_, index) => index + 1);

/** A member whose log has five puts of the term 1, and perhaps a snapshot. */
async function written({ snapshot, cluster = clusterOf(1) } = {}) {
  const disk = new SimulatedDisk({ random: () => 0 });
  const { wal } = await recoverMember(disk, () => ({ identity, cluster }), silentLogger);
  for (const index of indexes(5)) {
    await wal.append({
      entries: [{ index, term: 1, data: encodeCommand({ memberId: 1, sequence: index }, put(index)) }],
    });
  }
  await wal.close();
  if (snapshot !== undefined) {
    const state = { mvcc: new Mvcc(), cluster };
    for (const index of indexes(snapshot.index)) {
      applyCommand(state, put(index));
    }
    const configuration = votersOnly(cluster.members.map(({ id }) => id));
    await writeState(new SnapshotWriter(disk, identity, { ...snapshot, configuration }), state);
  }
  return disk;
}

/** @param index that of the first entry that is lost */
async function damageLog(disk, index) {
  disk.zero(LOG, recordBorders(await disk.read(LOG)).at(index - 6));
}
const damageSnapshot = async (disk) => disk.corrupt((await disk.list()).find(isSnapshotName), 60);
const summary = ({ index, term, mvcc }) => ({ index, term, keys: countKeys(mvcc) });

describe('a salvage keeps', () => {
  it('the log up to its first damage, and changes nothing', async () => {
    const disk = await written();
    await damageLog(disk, 4);
    const before = await disk.read(LOG);
    expect(summary(await salvageMemberData(disk))).toEqual({ index: 3, term: 1, keys: 3 });
    expect((await disk.read(LOG)).equals(before)).toBe(true);
  });

  it.each([
    ['the snapshot and the entries after it', { index: 2, term: 1 }, { index: 4, term: 1, keys: 4 }],
    ['only the snapshot if the log has another history', { index: 2, term: 2 }, { index: 2, term: 2, keys: 2 }],
    ['only the snapshot if the log ends before it', { index: 8, term: 1 }, { index: 8, term: 1, keys: 8 }],
  ])('%s', async (_, snapshot, kept) => {
    const disk = await written({ snapshot });
    await damageLog(disk, 5);
    expect(summary(await salvageMemberData(disk))).toEqual(kept);
  });

  it('the whole log if the snapshot is damaged', async () => {
    const disk = await written({ snapshot: { index: 8, term: 1 } });
    await damageSnapshot(disk);
    expect(summary(await salvageMemberData(disk))).toEqual({ index: 5, term: 1, keys: 5 });
  });

  it.each([
    ['the recorded end', clusterOf(1, 2, 3), [LOG], identity],
    ['its only member', clusterOf(1), [LOG, LOG_END], { clusterId: 1, memberId: 1 }],
  ])('a snapshot without a log, and takes its owner from %s', async (_, cluster, lost, owner) => {
    const disk = await written({ snapshot: { index: 2, term: 1 }, cluster });
    for (const name of lost) {
      disk.lose(name);
    }
    expect(await salvageMemberData(disk)).toMatchObject({ identity: owner, index: 2 });
  });
});

it.each([
  ['no entry is whole', {}, (disk) => damageLog(disk, 1)],
  [
    'the log and the snapshot are damaged',
    { snapshot: { index: 2, term: 1 } },
    (disk) => damageSnapshot(disk).then(() => disk.lose(LOG)),
  ],
  [
    'nothing tells which of several members it is',
    { snapshot: { index: 2, term: 1 }, cluster: clusterOf(1, 2, 3) },
    (disk) => [LOG, LOG_END].map((name) => disk.lose(name)),
  ],
])('a salvage is refused if %s', async (_, given, damage) => {
  const disk = await written(given);
  await damage(disk);
  await expect(salvageMemberData(disk)).rejects.toThrow('Nothing is left');
});

it('a disk that fails is not taken for damage', async () => {
  const disk = await written({ snapshot: { index: 2, term: 1 } });
  const failing = { ...disk.mount(), open: () => Promise.reject(new Error('EIO')) };
  await expect(salvageMemberData(failing)).rejects.toThrow('EIO');
});

it('restoring a member, and reading its data, leave no file open', async () => {
  const { disk, openFiles } = watchedDisk();
  await restoreMember(new Mvcc(), disk, { identity, cluster: clusterOf(1) });
  await readMemberData({ openDataDir: async () => disk }, 'data');
  expect(openFiles()).toEqual([]);
});

describe('an operator', () => {
  function machineWith(disk) {
    const disks = new Map([['data', disk]]);
    const calls = [];
    return {
      calls,
      openDataDir: async (name) => disks.get(name),
      removeDataDir: async (name) => calls.push(`remove ${name}`),
      async lockDataDir(name) {
        calls.push(`lock ${name}`);
        return async () => calls.push('unlock');
      },
      async createDataDir(name, fill) {
        disks.set(name, new SimulatedDisk({ random: () => 0 }));
        await fill(disks.get(name));
      },
    };
  }
  const operation = { dataDir: 'data', draft: 'draft', bumpRevisions: 100 };

  it('sees what a directory holds, or that it is empty', async () => {
    const whole = await inspectMember(machineWith(await written()), operation);
    expect(whole).toMatchObject({ member: 'm1', index: 5, keys: 5, damage: undefined });
    for (const empty of [undefined, new SimulatedDisk({ random: () => 0 })]) {
      expect(await inspectMember(machineWith(empty), operation)).toEqual({ empty: true });
    }
  });

  it('loses data only by saying so, and is told of the damage', async () => {
    const disk = await written();
    await damageLog(disk, 4);
    const machine = machineWith(disk);
    await expect(recoverAlone(machine, operation)).rejects.toThrow('--accept-data-loss');
    expect(machine.calls).toEqual(['lock data', 'remove draft', 'unlock']);
    const damaged = await inspectMember(machine, { ...operation, acceptsDataLoss: true });
    expect(damaged).toMatchObject({ keys: 3, damage: expect.stringContaining('is corrupt') });
  });

  it('recovers one member as a new cluster, with a higher revision', async () => {
    const machine = machineWith(await written({ cluster: clusterOf(1, 2, 3) }));
    expect(await recoverAlone(machine, operation)).toEqual({ revision: 106, keys: 5 });
    const { cluster, identity: owner, mvcc } = await readMemberData(machine, 'draft');
    expect([cluster.members.map(({ id }) => id), owner.memberId, mvcc.revision, countKeys(mvcc)]).toEqual([
      [1],
      1,
      106,
      5,
    ]);
    expect(owner.clusterId).not.toBe(identity.clusterId);
  });

  it.each([undefined, clusterOf(2, 3)])('cannot recover from a directory without a member', async (cluster) => {
    const machine = machineWith(cluster && (await written({ cluster })));
    await expect(recoverAlone(machine, operation)).rejects.toThrow('no member is in it');
  });
});
