import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { startReplica } from '../testing/start-replica.ts';
import { FileSize, readSavedSize } from './database-size.ts';
import { replicaDefaults } from './options.ts';
import { noPeers } from './peers.ts';

const QUOTA_BYTES = 1_000_000;
const LARGE = 'x'.repeat(600_000);

async function start(disk = new SimulatedDisk({ random: () => 0 })) {
  const clock = new VirtualClock();
  const savedBytes = await readSavedSize(disk);
  const replica = await startReplica(
    { ...replicaDefaults, clusterId: 1, memberId: 1, voters: [1], quotaBytes: QUOTA_BYTES },
    {
      disk,
      clock,
      peers: noPeers,
      random: seededRandom(1),
      logger: silentLogger,
      onFatal: (error) => {
        throw error;
      },
      databaseSize: (parts) => new FileSize(parts, savedBytes),
    },
  );
  await clock.advance(200);
  const propose = (kind, request) => new Promise((resolve) => replica.propose({ kind, request }, undefined, resolve));
  return { disk, clock, replica, propose };
}

/** A member that has held a large value, and has deleted and compacted it. */
async function emptied() {
  const member = await start();
  await member.propose('put', { key: 'a', value: LARGE });
  await member.clock.advance(200);
  await member.propose('deleteRange', { key: 'a' });
  await member.propose('compact', { revision: 3 });
  await member.clock.advance(200);
  return member;
}

it('counts the freed space and the size of a write, also after a restart', async () => {
  const before = await emptied();
  await before.replica.close();
  const { replica, propose } = await start(before.disk);
  expect(replica.mvcc.sizeBytes).toBeLessThan(1_000);
  expect(await propose('put', { key: 'small', value: 'x' })).toEqual({ revision: 4 });
  expect(await propose('put', { key: 'b', value: LARGE })).toEqual({ refused: 'noSpace' });
});

it('frees the quota by a defragmentation, which a replay of the log does not undo', async () => {
  const before = await emptied();
  await Promise.all([before.replica.database.defragment(), before.clock.advance(100)]);
  await before.replica.close();
  const { propose } = await start(before.disk);
  expect(await propose('put', { key: 'b', value: LARGE })).toEqual({ revision: 4 });
});

it('applies no write during a defragmentation', async () => {
  const { replica, clock, propose } = await start();
  await propose('put', { key: 'a', value: LARGE });
  const defragmented = replica.database.defragment();
  const written = propose('put', { key: 'b', value: 'x' });
  await clock.advance(10);
  expect([replica.raft.committed - replica.applied, replica.mvcc.revision]).toEqual([1, 2]);
  await clock.advance(10);
  await defragmented;
  expect(await written).toEqual({ revision: 3 });
});
