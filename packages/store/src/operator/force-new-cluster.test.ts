import { seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ClusterState } from '../replica/cluster-state.ts';
import { replicaDefaults } from '../replica/options.ts';
import { noPeers } from '../replica/peers.ts';
import { recoverMember } from '../replica/recovery.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { startReplica } from '../testing/start-replica.ts';
import { forceNewCluster } from './force-new-cluster.ts';

async function start(disk) {
  const parts = { disk, peers: noPeers, clock: stallFreeClock, random: seededRandom(1), logger: silentLogger };
  const options = { ...replicaDefaults, clusterId: 7, memberId: 1, voters: [1] };
  const replica = await startReplica(options, { ...parts, onFatal: expect.unreachable });
  onTestFinished(() => replica.close());
  await replica.leaderKnown();
  return replica;
}

const put = (replica) =>
  new Promise((resolve) =>
    replica.propose({ kind: 'put', request: { key: 'a', value: Buffer.from('b') } }, undefined, resolve),
  );

test('a forced start drops a member that never started, and keeps every write when it is repeated', async () => {
  const disk = new SimulatedDisk({ random: () => 0 });
  let replica = await start(disk);
  await put(replica);
  const change = { transition: 'auto', changes: [{ kind: 'addVoter', id: 2 }] };
  const added = [{ id: 2, name: '', peerUrls: [], clientUrls: [] }];
  await new Promise((resolve) => replica.reconfigure({ change, added }, resolve));
  for (const revision of [3, 4]) {
    await replica.close();
    await forceNewCluster(disk, await recoverMember(disk, expect.unreachable, silentLogger), silentLogger);
    replica = await start(disk);
    expect(await put(replica)).toMatchObject({ revision });
    expect(replica.cluster.isRemoved(2)).toBe(true);
  }
});

test('a forced start follows the log with a new term, so that no former member has a later entry', async () => {
  const disk = new SimulatedDisk({ random: () => 0 });
  const replica = await start(disk);
  await put(replica);
  await replica.close();
  const before = await recoverMember(disk, expect.unreachable, silentLogger);
  const last = before.persisted.entries.at(-1);
  const close = vi.spyOn(before.wal, 'close');
  await forceNewCluster(disk, before, silentLogger);
  expect(close).toHaveBeenCalledOnce();
  const { persisted } = await recoverMember(disk, expect.unreachable, silentLogger);
  expect(persisted.snapshot).toMatchObject({ index: last.index + 1, term: last.term + 1 });
});

test('a forced start is refused for a member that the data does not list', async () => {
  const disk = new SimulatedDisk({ random: () => 0 });
  const cluster = new ClusterState('', [{ id: 2, name: 'other', peerUrls: [], clientUrls: [] }]);
  const removed = await recoverMember(disk, () => ({ identity: { clusterId: 7, memberId: 1 }, cluster }), silentLogger);
  await expect(forceNewCluster(disk, removed, silentLogger)).rejects.toThrow('member 1 was removed');
});
