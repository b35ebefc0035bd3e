import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { range } from '../mvcc/range.ts';
import { isRefusal } from '../mvcc/refusal.ts';
import type { LogIndex, Message, NodeId, Term } from '../raft/types.ts';
import { WatchStream } from '../service/watch-stream.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { startReplica } from '../testing/start-replica.ts';
import type { Command } from './command.ts';
import { replicaDefaults } from './options.ts';
import { noPeers, type PeerEvents, type Peers } from './peers.ts';
import type { Replica } from './replica.ts';

/** Regression tests for bugs that etcd has had, named by etcd's issue number. */

const memberId = 1 as NodeId;

function start(disk: SimulatedDisk, clock: VirtualClock, peers: Peers = noPeers, voters = [memberId]) {
  const onFatal = (error: unknown) => {
    throw error;
  };
  const parts = { disk, clock, peers, random: seededRandom(1), logger: silentLogger, onFatal };
  return startReplica({ ...replicaDefaults, snapshotCount: 3, clusterId: 1, memberId, voters }, parts);
}

const propose = (replica: Replica, command: Command) =>
  new Promise((resolve) => replica.propose(command, undefined, resolve));

/** Peers that grant every vote and acknowledge every entry while connected. */
class AgreeingPeers implements Peers {
  readonly sent: Message[] = [];
  events: PeerEvents | undefined;
  silent = false;

  start(events: PeerEvents): void {
    this.events = events;
  }

  setMembers(): void {}

  sendSnapshot = noPeers.sendSnapshot;

  send(message: Message): boolean {
    this.sent.push(message);
    const answer = this.#answerTo(message);
    if (answer !== undefined && !this.silent) {
      queueMicrotask(() => this.events?.message(answer));
    }
    return true;
  }

  #answerTo(message: Message): Message | undefined {
    const head = { from: message.to, to: message.from, term: message.term };
    switch (message.kind) {
      case 'preVote':
        return { ...head, kind: 'preVoteReply', granted: true };
      case 'requestVote':
        return { ...head, kind: 'requestVoteReply', granted: true };
      case 'appendEntries':
        return { ...head, kind: 'appendEntriesReply', match: (message.prevIndex + message.entries.length) as LogIndex };
      case 'heartbeat':
        return { ...head, kind: 'heartbeatReply', round: message.round };
      default:
        return undefined;
    }
  }
}

it('15247: a former leader revokes no leases that are renewed at the new leader', async () => {
  const clock = new VirtualClock();
  const peers = new AgreeingPeers();
  const voters = [1, 2, 3] as NodeId[];
  const replica = await start(new SimulatedDisk({ random: () => 0 }), clock, peers, voters);
  await clock.advance(5000);
  expect(replica.isLeader).toBe(true);
  await propose(replica, { kind: 'leaseGrant', request: { id: 7, ttlSeconds: 5 } });
  await clock.advance(4900);
  peers.silent = true;
  peers.sent.length = 0;
  const term = (replica.raft.term + 1) as Term;
  for (let ms = 0; ms < 5000; ms += 100) {
    const { committed: commit } = replica.raft;
    peers.events?.message({ kind: 'heartbeat', from: 2 as NodeId, to: memberId, term, commit, round: 0 });
    await clock.advance(100);
  }
  expect(replica.raft.leader).toBe(2);
  expect(replica.mvcc.leases.size).toBe(1);
  expect(peers.sent.filter(({ kind }) => kind === 'propose')).toEqual([]);
});

it('13766: no crash makes an entry be applied twice, or not at all', async () => {
  const clock = new VirtualClock();
  for (let crashAt = 0; crashAt < 12; crashAt++) {
    let operations = 0;
    const disk = new SimulatedDisk({
      random: () => 0.5,
      // Every disk operation is a crash point, including those of snapshots.
      delay: async () => void operations++,
    });
    const replica = await start(disk, clock);
    const begun = operations;
    let written = 0;
    while (operations < begun + crashAt) {
      await propose(replica, { kind: 'put', request: { key: 'a', value: `${written++}` } });
      if (written % 3 === 0) {
        await clock.advance(100);
      }
    }
    disk.crash();
    const again = await start(disk, clock);
    await new Promise((resolve) => again.read(resolve));
    const found = range(again.mvcc, { key: 'a' });
    const [head] = isRefusal(found) ? [] : found.kvs;
    // Each write increments the key's version, so a repeated or missing write would show.
    expect([head?.version ?? 0, again.mvcc.revision]).toEqual([written, written + 1]);
  }
});

describe('progress of a watch', () => {
  async function watched(startRevision: number) {
    const clock = new VirtualClock();
    const replica = await start(new SimulatedDisk({ random: () => 0 }), clock);
    const seen: string[] = [];
    const request = { key: 'a', startRevision, progressNotify: true };
    new WatchStream(replica, clock, request, {
      batch: ({ revision, events, progress }) =>
        seen.push(progress ? `progress ${revision}` : events.map(({ kv }) => kv.modRevision).join(' ')),
      refused: () => seen.push('refused'),
      mayBatch: () => true,
    });
    const put = (key: string) => propose(replica, { kind: 'put', request: { key, value: '' } });
    return { clock, seen, put };
  }

  it('15220: never comes before the events that it covers', async () => {
    const { clock, seen, put } = await watched(1);
    await put('a');
    await put('b');
    await clock.advance(6000);
    await Promise.all([put('a'), clock.advance(0)]);
    await clock.advance(6000);
    expect(seen).toEqual(['2', 'progress 3', '4', 'progress 4']);
  });

  it('20221: is not reported for a watch that begins in the future', async () => {
    const { clock, seen, put } = await watched(4);
    await put('a');
    await clock.advance(6000);
    await put('a');
    await put('a');
    await clock.advance(6000);
    // The earlier progress request is answered as soon as there is progress to report.
    expect(seen).toEqual(['4', 'progress 4', 'progress 4']);
  });
});
