import { seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Mvcc } from '../mvcc/mvcc.ts';
import { SnapshotSource } from '../mvcc/snapshot.ts';
import { put } from '../mvcc/txn.ts';
import { type LogIndex, type NodeId, type Term, votersOnly } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { SimulatedSlabFiles } from '../testing/simulated-slab-files.ts';
import { startReplica } from '../testing/start-replica.ts';
import { replicaDefaults } from './options.ts';
import { noPeers, type PeerEvents } from './peers.ts';
import type { Replica } from './replica.ts';

const memberId = 1 as NodeId;
const voters = [1, 2] as NodeId[];
const snapshot = { index: 50 as LogIndex, term: 3 as Term, configuration: votersOnly(voters) };
const message = { kind: 'installSnapshot', from: 2 as NodeId, to: memberId, term: 3 as Term, snapshot } as const;

let disk: SimulatedDisk;
let files: SimulatedSlabFiles;
let broken: NodeJS.ErrnoException | undefined;
let nextSync: (() => Promise<void>) | undefined;
let events: PeerEvents | undefined;
let failures: unknown[];
let replica: Replica;

async function startMember() {
  broken = undefined;
  failures = [];
  const delay = async () => {
    if (broken !== undefined) {
      throw broken;
    }
    const sync = nextSync;
    nextSync = undefined;
    await sync?.();
  };
  disk = new SimulatedDisk({ random: () => 0, delay });
  files = new SimulatedSlabFiles();
  const start = (given: PeerEvents) => {
    events = given;
  };
  const peers = { ...noPeers, start };
  const onFatal = (error: unknown) => failures.push(error);
  replica = await startReplica(
    { ...replicaDefaults, clusterId: 1, memberId, voters },
    { disk, files, clock: stallFreeClock, peers, random: seededRandom(1), logger: silentLogger, onFatal },
  );
}

beforeEach(() => startMember());
afterEach(() => replica.close());

async function* chunks(asked: () => void = () => undefined): AsyncIterable<Buffer> {
  const mvcc = new Mvcc();
  for (let i = 0; i < 20; i++) {
    put(mvcc, { key: `${i}`, value: 'x'.repeat(100) });
  }
  using source = new SnapshotSource(mvcc);
  for (let chunk = source.next(500); chunk !== undefined; chunk = source.next(500)) {
    asked();
    yield chunk;
  }
}

const temporary = async () => (await disk.list()).filter((name) => name.endsWith('.tmp'));

it('a snapshot replaces the state, and each chunk is on disk before the next is requested', async () => {
  const sizes: number[] = [];
  const written = async () => {
    const file = (await disk.list()).includes('received.tmp') ? await disk.open('received.tmp') : undefined;
    sizes.push((await file?.size()) ?? 0);
  };
  await events?.snapshot(
    message,
    chunks(() => void written()),
  );
  expect(replica.mvcc.revision).toBe(21);
  expect(sizes.length).toBeGreaterThan(4);
  expect(sizes.slice(1).every((size, i) => size > (sizes[i] ?? 0))).toBe(true);
});

it('an interrupted snapshot leaves nothing behind, and the next one is accepted', async () => {
  const half = async function* () {
    let sent = 0;
    for await (const chunk of chunks()) {
      if (sent++ === 3) {
        throw new Error('connection lost');
      }
      yield chunk;
    }
  };
  await expect(events?.snapshot(message, half())).rejects.toThrow('connection lost');
  expect(await temporary()).toEqual([]);
  expect(files.contents.size).toBe(0);
  expect(failures).toEqual([]);
  await events?.snapshot(message, chunks());
  expect(replica.mvcc.revision).toBe(21);
});

it('only the state in use keeps its files', async () => {
  await events?.snapshot(message, chunks());
  const { size } = files.contents;
  expect(size).toBeGreaterThan(0);
  // The first is obsolete, and the second replaces the state.
  for (const index of [50, 60]) {
    await events?.snapshot({ ...message, snapshot: { ...snapshot, index } }, chunks());
  }
  expect(files.contents.size).toBe(size);
});

it('a disk failure while a snapshot arrives stops the member', async () => {
  broken = Object.assign(new Error('EIO: i/o error, fsync'), { code: 'EIO' });
  await expect(events?.snapshot(message, chunks())).rejects.toThrow('EIO');
  expect(failures).toEqual([broken]);
});

it('a member that waits for its disk installs a snapshot that is complete during a write to the WAL', async () => {
  const walSync = Promise.withResolvers<void>();
  const syncStarted = Promise.withResolvers<void>();
  nextSync = () => {
    syncStarted.resolve();
    return walSync.promise;
  };
  // The member must store the new term.
  events?.message({ kind: 'heartbeat', from: message.from, to: memberId, term: message.term, commit: 0, round: 0 });
  await syncStarted.promise;
  await events?.snapshot(message, chunks());
  walSync.resolve();
  expect(failures).toEqual([]);
  expect(replica.mvcc.revision).toBe(21);
});
