import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { range } from '../mvcc/range.ts';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import type { NodeId } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { startReplica } from '../testing/start-replica.ts';
import { segmentName } from '../wal/recovery.ts';
import type { Command, CommandResponse } from './command.ts';
import { alarmWhenFull } from './disk-rules.ts';
import { type ReplicaOptions, replicaDefaults } from './options.ts';
import { noPeers } from './peers.ts';
import type { Replica } from './replica.ts';

const memberId = 1 as NodeId;
const MIB = 1 << 20;

/** A member with the mitigation `full-disk-alarm`. */
class Member {
  readonly disk = new SimulatedDisk({ random: () => 0.5 });
  readonly clock = new VirtualClock();
  readonly failures: unknown[] = [];
  #replica: Replica | undefined;

  async start(options: Partial<ReplicaOptions> = {}): Promise<void> {
    const { disk, clock } = this;
    const onFatal = (error: unknown) => this.failures.push(error);
    const parts = {
      disk,
      clock,
      fullDisk: alarmWhenFull,
      peers: noPeers,
      random: seededRandom(1),
      logger: silentLogger,
      onFatal,
    };
    this.#replica = await startReplica(
      { ...replicaDefaults, clusterId: 1, memberId, voters: [memberId], ...options },
      parts,
    );
    await new Promise((resolve) => this.replica.read(resolve));
  }

  get replica(): Replica {
    if (this.#replica === undefined) {
      throw new Error('not started');
    }
    return this.#replica;
  }

  propose(command: Command): Promise<CommandResponse | Refusal> {
    return new Promise((resolve) => this.replica.propose(command, undefined, resolve));
  }

  put(key: string, value = ''): Promise<CommandResponse | Refusal> {
    return this.propose({ kind: 'put', request: { key, value } });
  }

  delete(key: string): Promise<CommandResponse | Refusal> {
    return this.propose({ kind: 'deleteRange', request: { key } });
  }

  disarm(): Promise<CommandResponse | Refusal> {
    return this.propose({ kind: 'alarm', request: { memberId, alarm: 'NOSPACE', on: false } });
  }

  get keys(): string {
    const response = range(this.replica.mvcc, { key: '\0', rangeEnd: '\0', keysOnly: true });
    return isRefusal(response) ? response.refused : response.kvs.map((kv) => String(kv.key)).join(' ');
  }
}

it('a full disk blocks only writes that add data, until there is space and the alarm is disarmed', async () => {
  const member = new Member();
  await member.start();
  member.disk.capacityBytes = 10 * MIB;
  await member.put('a');
  expect(await member.put('b', 'x'.repeat(600 << 10))).toEqual({ revision: 3 });
  await member.clock.advance(200);
  expect(await member.put('c')).toEqual({ refused: 'noSpace' });
  expect(member.replica.cluster.alarms).toEqual([{ memberId, alarm: 'NOSPACE' }]);
  expect(await member.delete('a')).toMatchObject({ revision: 4 });

  // The disk is still full, so the alarm is raised again.
  await member.disarm();
  await member.clock.advance(200);
  expect(member.replica.hasSpace).toBe(false);
  expect(await member.put('c')).toEqual({ refused: 'noSpace' });

  member.disk.crash();
  await member.start();
  expect(member.keys).toBe('b');
  expect(await member.put('c')).toEqual({ refused: 'noSpace' });

  member.disk.capacityBytes = 100 * MIB;
  await member.clock.advance(200);
  expect(await member.put('c')).toEqual({ refused: 'noSpace' });
  await member.disarm();
  expect(await member.put('c')).toMatchObject({ revision: 5 });
  expect(member.failures).toEqual([]);
});

it('a member exits when its log’s reserve is used up too, and loses nothing', async () => {
  const member = new Member();
  await member.start();
  member.disk.capacityBytes = 2 * MIB;
  let acknowledged = 0;
  // Even a deletion takes space in the log.
  for (let i = 0; i < 100; i++) {
    const outcome = i < 10 ? await member.put(`key-${i}`) : await member.delete(`key-${i}`.padEnd(20 << 10));
    if (!isRefusal(outcome)) {
      acknowledged++;
    }
  }
  expect(acknowledged).toBeGreaterThan(40);
  expect(String(member.failures)).toMatch(/the disk of simulated is full, and what the log had in reserve is used up/);
  expect(String(member.failures)).toContain('failed to save Raft hard state and entries: no space left on device');

  member.disk.capacityBytes = 100 * MIB;
  member.disk.crash();
  await member.start();
  expect(member.keys.split(' ').length).toBe(10);
  expect(await member.put('more')).toMatchObject({ revision: 12 });
});

it('a snapshot is abandoned on a full disk and taken once there is space', async () => {
  const member = new Member();
  await member.start({ snapshotCount: 5 });
  for (let i = 0; i < 4; i++) {
    await member.put(`${i}`, 'x'.repeat(100 << 10));
  }
  const used = 1 * MIB;
  member.disk.capacityBytes = used + (200 << 10);
  await member.put('last');
  await member.clock.advance(200);
  const snapshots = async () => (await member.disk.list()).filter((name) => !/\.wal$|^log-end$/.test(name));
  expect(await snapshots()).toEqual([]);
  expect(member.replica.cluster.alarms).toEqual([{ memberId, alarm: 'NOSPACE' }]);
  member.disk.capacityBytes = 100 * MIB;
  await member.clock.advance(11_000);
  expect(await snapshots()).toEqual([expect.stringMatching(/\.snap$/)]);
  await member.disarm();
  expect(await member.put('more')).toMatchObject({ revision: 7 });
  expect(member.failures).toEqual([]);
});

it.each([
  ['the snapshot', /\.snap$/, /the snapshot before it is missing/],
  ['the log', /\.wal$/, /missing/],
])('a directory that has lost %s is refused, not reinitialized', async (_name, lost, problem) => {
  const member = new Member();
  await member.start({ snapshotCount: 2 });
  // Enough to start a second segment and delete the first.
  for (const key of ['a', 'b', 'c']) {
    await member.put(key, 'x'.repeat(700 << 10));
  }
  await member.clock.advance(1000);
  expect(await member.disk.list()).not.toContain(segmentName(1));
  for (const name of await member.disk.list()) {
    if (lost.test(name)) {
      await member.disk.remove(name);
    }
  }
  await expect(member.start()).rejects.toThrow(problem);
});
