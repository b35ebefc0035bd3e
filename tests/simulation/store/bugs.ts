import { History } from '../../../packages/store/src/mvcc/history.ts';
import { WatchHub } from '../../../packages/store/src/mvcc/watch-hub.ts';
import { RaftLog } from '../../../packages/store/src/raft/log.ts';
import { Progress } from '../../../packages/store/src/raft/progress.ts';
import { quorumIndex } from '../../../packages/store/src/raft/quorum.ts';
import { Raft } from '../../../packages/store/src/raft/raft.ts';
import { type LogIndex, type Message, NO_MEMBER, type NodeId } from '../../../packages/store/src/raft/types.ts';
import { LeaseTimer } from '../../../packages/store/src/replica/lease-timer.ts';
import { Replica } from '../../../packages/store/src/replica/replica.ts';
import { SnapshotTransfers } from '../../../packages/store/src/replica/snapshot-transfers.ts';
import { Waiters } from '../../../packages/store/src/replica/waiters/waiters.ts';
import { Requests } from '../../../packages/store/src/service/requests.ts';
import { SimulatedDisk } from '../../../packages/store/src/simulated/simulated-disk.ts';
import { SimulatedFile } from '../../../packages/store/src/simulated/simulated-file.ts';
import { Wal } from '../../../packages/store/src/wal/wal.ts';
import { losesEndOfLog } from './lost-log.ts';
import { only, type Profile, requestWeights } from './profile.ts';
import { asksTwice, countsOldEntries, cutFromLeaderOnly, snapshotWithoutLog, tornTwice } from './scenarios.ts';
import type { Scenario } from './stage.ts';

/** A plausible bug. `plant` injects it and returns a function that removes it. */
export interface Bug {
  readonly name: string;
  readonly plant: () => () => void;
  /** Restricts the runs to those that can trigger it. */
  readonly profile?: Partial<Profile>;
  /**
   * Where the search starts, for a bug that few seeds show. It only saves time.
   * @default 1
   */
  readonly firstSeed?: number;
  /** For a bug that needs a sequence of events which random runs rarely produce. */
  readonly scenario?: Scenario;
}

const ZEROS = Buffer.alloc(16 << 20);
const NONE = 0 as LogIndex;
const leased = { requests: { ...requestWeights, grant: 3, keepAlive: 8, revoke: 0 } } as const;
/** Replaces a method of a class with one derived from the original. */
function wrong<T extends object, K extends keyof T>(
  prototype: T,
  name: K,
  make: (right: T[K]) => T[K] & ThisType<T>,
): () => () => void {
  return () => {
    const right = prototype[name];
    prototype[name] = make(right);
    return () => {
      prototype[name] = right;
    };
  };
}

export const bugs: readonly Bug[] = [
  {
    name: 'a vote is not persisted',
    scenario: asksTwice,
    plant: wrong(
      Wal.prototype,
      'append',
      (right) =>
        function (this: Wal, batch) {
          const { hardState } = batch;
          return right.call(
            this,
            hardState === undefined ? batch : { ...batch, hardState: { ...hardState, vote: NO_MEMBER } },
          );
        },
    ),
  },
  {
    name: 'the term is not persisted',
    plant: wrong(
      Wal.prototype,
      'append',
      (right) =>
        function (this: Wal, batch) {
          return right.call(this, { ...batch, hardState: undefined });
        },
    ),
  },
  {
    name: 'what waits for the disk is sent before it',
    plant: wrong(
      Raft.prototype,
      'take',
      (right) =>
        function (this: Raft) {
          const output = right.call(this);
          return { ...output, sendNow: [...output.sendNow, ...output.sendAfterPersist], sendAfterPersist: [] };
        },
    ),
  },
  {
    name: 'the disk is not waited for',
    plant: wrong(
      SimulatedDisk.prototype,
      'open',
      (right) =>
        async function (this: SimulatedDisk, name) {
          const file = await right.call(this, name);
          return { ...file, writeDurably: file.write, sync: async () => undefined };
        },
    ),
  },
  {
    name: 'votes go to candidates whose log is behind',
    firstSeed: 15,
    plant: wrong(RaftLog.prototype, 'isUpToDate', () => () => true),
  },
  {
    name: 'a read is answered without asking the others',
    plant: wrong(Replica.prototype, 'read', () => (answer) => answer(undefined)),
  },
  {
    name: 'a watch goes on at the wrong revision after a snapshot',
    firstSeed: 13,
    plant: wrong(
      WatchHub.prototype,
      'moveTo',
      (right) =>
        function (this: WatchHub, other) {
          const before = this.watchers;
          right.call(this, other);
          for (const watcher of before) {
            watcher.nextRevision++;
          }
        },
    ),
  },
  {
    name: 'entries are applied before they are durable here',
    plant: wrong(
      RaftLog.prototype,
      'applicableTo',
      () =>
        function (this: RaftLog) {
          return this.committed;
        },
    ),
  },
  {
    name: 'a follower is believed to have what it was only sent',
    plant: wrong(
      Progress.prototype,
      'acknowledge',
      (right) =>
        function (this: Progress, match) {
          return right.call(this, Math.max(match, this.next - 1) as LogIndex);
        },
    ),
  },
  {
    name: 'what may have happened is said not to have happened',
    plant: wrong(
      Waiters.prototype,
      'refuseAll',
      (right) =>
        function (this: Waiters<unknown, unknown>) {
          right.call(this, 'noLeader');
        },
    ),
  },
  {
    name: 'a snapshot claims one entry more than it holds',
    firstSeed: 7,
    plant: wrong(
      SnapshotTransfers.prototype,
      'take',
      (right) =>
        function (this: SnapshotTransfers, state, meta, keepFrom) {
          right.call(this, state, { ...meta, index: (meta.index - 1) as LogIndex }, keepFrom);
        },
    ),
  },
  {
    name: 'a heartbeat tells the commit index, whatever the follower has',
    plant: wrong(
      Raft.prototype,
      'take',
      (right) =>
        function (this: Raft) {
          const output = right.call(this);
          const commit = this.committed;
          const tell = (message: Message): Message => (message.kind === 'heartbeat' ? { ...message, commit } : message);
          return { ...output, sendNow: output.sendNow.map(tell) };
        },
    ),
  },
  {
    name: 'messages of a former term are taken for new',
    profile: { faults: only({ transfer: 4, storm: 2, badNetwork: 3, pause: 2, heal: 1 }), faultEveryMs: 300 },
    plant: wrong(
      Raft.prototype,
      'step',
      (right) =>
        function (this: Raft, input) {
          const isOld = input.kind === 'message' && input.message.term < this.term;
          right.call(this, isOld ? { ...input, message: { ...input.message, term: this.term } } : input);
        },
    ),
  },
  {
    name: 'history forgets the first change that a watch behind it needs',
    firstSeed: 13,
    plant: wrong(
      History.prototype,
      'positionOf',
      (right) =>
        function (this: History, revision) {
          return right.call(this, revision + 1);
        },
    ),
  },
  {
    name: 'a conflicting entry stays',
    plant: wrong(
      RaftLog.prototype,
      'merge',
      (right) =>
        function (this: RaftLog, entries) {
          right.call(
            this,
            entries.filter(({ index }) => index > this.lastIndex),
          );
        },
    ),
  },
  {
    name: 'a rename is not made durable',
    plant: wrong(SimulatedDisk.prototype, 'syncDirectory', () => async () => undefined),
  },
  {
    name: 'an entry of an earlier term is committed by counting (Raft, figure 8)',
    scenario: countsOldEntries,
    plant: wrong(
      Raft.prototype,
      'step',
      (right) =>
        function (this: Raft, input) {
          right.call(this, input);
          const { role, log, progress, configuration, config } = this.inspect;
          if (role !== 'leader') {
            return;
          }
          const matchOf = (id: NodeId) => (id === config.id ? log.persisted : (progress.get(id)?.match ?? NONE));
          log.commitTo(quorumIndex(configuration, matchOf));
        },
    ),
  },
  {
    name: 'the end of the log is not recorded',
    scenario: losesEndOfLog,
    plant: wrong(
      SimulatedDisk.prototype,
      'open',
      (right) =>
        async function (this: SimulatedDisk, name) {
          return { ...(await right.call(this, name)), writeLazily: async () => undefined };
        },
    ),
  },
  {
    name: 'the torn end of the log stays where it is',
    scenario: tornTwice,
    plant: () => {
      const undo = [
        wrong(SimulatedFile.prototype, 'truncate', () => () => undefined)(),
        wrong(
          SimulatedFile.prototype,
          'write',
          (right) =>
            function (this: SimulatedFile, bytes, position) {
              // A torn write is repaired by zeroing the rest of the file.
              const isRepair = position > 0 && bytes.length > 4096 && bytes.equals(ZEROS.subarray(0, bytes.length));
              if (!isRepair) {
                right.call(this, bytes, position);
              }
            },
        )(),
      ];
      return () => {
        for (const each of undo) {
          each();
        }
      };
    },
  },
  {
    name: 'a log is kept beside a snapshot of another history',
    scenario: snapshotWithoutLog,
    plant: wrong(
      Wal,
      'open',
      (right) =>
        async function (this: typeof Wal, disk, identity, recovered, genesis) {
          const newest = (await disk.list()).filter((name) => name.endsWith('.snap')).sort();
          const index = Number.parseInt(newest.at(-1) ?? '0', 16);
          const entries = recovered.entries.filter((entry) => entry.index > index);
          return right.call(this, disk, identity, Object.assign(recovered, { entries }), genesis);
        },
    ),
  },
  {
    name: 'a pre-vote is granted although the leader lives',
    scenario: cutFromLeaderOnly,
    plant: wrong(
      Raft.prototype,
      'step',
      (right) =>
        function (this: Raft, input) {
          const isAsked = input.kind === 'message' && input.message.kind === 'preVote';
          // Votes for a leadership transfer are granted unconditionally.
          right.call(this, isAsked ? { ...input, message: { ...input.message, transfer: true } as Message } : input);
        },
    ),
  },
  {
    name: 'a new leader forgets the leases',
    profile: leased,
    plant: wrong(
      LeaseTimer.prototype,
      'restart',
      (right) =>
        function (this: LeaseTimer) {
          right.call(this, []);
        },
    ),
  },
  {
    name: 'a lease ends early',
    profile: leased,
    plant: wrong(
      LeaseTimer.prototype,
      'renew',
      (right) =>
        function (this: LeaseTimer, id, ttlSeconds) {
          right.call(this, id, 0.9 * ttlSeconds);
        },
    ),
  },
  {
    name: 'a leader renews leases without asking whether it still leads',
    profile: { ...leased, faults: only({ isolate: 3, cutOneWay: 3, heal: 2 }), seconds: 30 },
    plant: () => {
      let isRenewal = false;
      const undo = [
        wrong(
          Requests.prototype,
          'renewAsLeader',
          (right) =>
            function (this: Requests, id, answer) {
              isRenewal = true;
              right.call(this, id, answer);
              isRenewal = false;
            },
        )(),
        wrong(
          Replica.prototype,
          'read',
          (right) =>
            function (this: Replica, answer) {
              if (isRenewal) {
                answer(undefined);
              } else {
                right.call(this, answer);
              }
            },
        )(),
      ];
      return () => {
        for (const each of undo) {
          each();
        }
      };
    },
  },
  {
    name: 'a member that was removed still votes',
    profile: { faults: only({ removeMember: 3, addMember: 3, kill: 1, heal: 1 }), founders: 3 },
    plant: wrong(
      Raft.prototype,
      'step',
      (right) =>
        function (this: Raft, input) {
          const removes = input.kind === 'configure' && input.change?.changes.some(({ kind }) => kind === 'remove');
          right.call(this, removes === true ? { ...input, change: undefined } : input);
        },
    ),
  },
  {
    name: 'a sync that failed is tried again',
    firstSeed: 8,
    profile: { faults: only({ failedSync: 5, powerLoss: 3, powerLossOfAll: 3 }), faultEveryMs: 200 },
    plant: wrong(
      SimulatedDisk.prototype,
      'open',
      (right) =>
        async function (this: SimulatedDisk, name) {
          const file = await right.call(this, name);
          const writeDurably = (bytes: Buffer, position: number) => file.writeDurably(bytes, position).catch(file.sync);
          return { ...file, writeDurably };
        },
    ),
  },
];
