import { type Clock, type Logger, type Random, upstreamLengths } from '@wherry/daemon';
import type { RaftEvents } from '../diagnostics/raft-events.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import type { Raft } from '../raft/raft.ts';
import { type NodeId, type RaftConfig, raftDefaults } from '../raft/types.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import type { Disk } from '../wal/disk.ts';
import type { DatabaseSize, DatabaseSizeParts } from './database-size.ts';
import type { FullDisk, HoldsOutput } from './disk-rules.ts';
import type { LeaderLoss, LeaderLossParts } from './leader-loss.ts';
import type { Peers } from './peers.ts';
import { HEARTBEAT, PEER_DIAL } from './waits.ts';

export interface ReplicaOptions extends Pick<RaftConfig, 'preVote' | 'checkQuorum' | 'earlyElection'> {
  readonly clusterId: number;
  readonly memberId: NodeId;
  /**
   * Duration of one Raft tick.
   * @default 100
   */
  readonly heartbeatMs: number;
  /** @default 1000 */
  readonly electionMs: number;
  /** The longest that a sole voter waits for its first election. By default it waits as in etcd. */
  readonly firstElectionMsMax?: number | undefined;
  /**
   * Size limit of the state; beyond it writes that add data are refused.
   * @default 2 GiB
   */
  readonly quotaBytes: number;
  /** @default 10000 */
  readonly snapshotCount: number;
  /**
   * Entries kept before a snapshot, so that a slightly slow follower does not need it (as in etcd).
   * @default 5000
   */
  readonly keptEntries: number;
  /** Time between progress notifications to a quiet watch. By default `PROGRESS_INTERVAL_MS`. */
  readonly progressMs?: number | undefined;
}

export const replicaDefaults = {
  heartbeatMs: HEARTBEAT.ms,
  electionMs: 1000,
  preVote: true,
  checkQuorum: true,
  earlyElection: false,
  quotaBytes: 2 * 1024 ** 3,
  snapshotCount: 10_000,
  keptEntries: 5_000,
} as const satisfies Partial<ReplicaOptions>;

export interface ReplicaParts {
  readonly Raft?: typeof Raft | undefined;
  /** @default WaitForTimeout */
  readonly LeaderLoss?: new (
    parts: LeaderLossParts,
  ) => LeaderLoss;
  /** @default whileWriting */
  readonly holdsOutput?: HoldsOutput;
  /** @default writeUntilFailure */
  readonly fullDisk?: FullDisk;
  /** By default the quota counts the size of etcd's file. */
  readonly databaseSize?: (parts: DatabaseSizeParts) => DatabaseSize;
  readonly disk: Disk;
  /** Without slab files, all values and log entries stay in memory. */
  readonly files?: SlabFiles | undefined;
  /** Whether the disk can write without the thread pool; see `BlockingWrites`. */
  readonly mayBlock?: boolean;
  readonly peers: Peers;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly events?: RaftEvents;
  /** Called before a compaction is applied for the first time. */
  readonly beforeCompaction?: ((mvcc: Mvcc, revision: number) => void) | undefined;
  /** Called on a broken invariant or disk failure. The process must exit and restart from durable state. */
  readonly onFatal: (error: unknown) => void;
}

/** etcd's request timeout, which allows for two elections. */
export const requestTimeoutMs = (electionMs: number): number => 5000 + 2 * electionMs;

/** etcd's PeerDialTimeout. */
export const peerDialTimeoutMs = (electionMs: number): number => upstreamLengths(PEER_DIAL, 1000 + electionMs);

/** Entry bytes that the Raft core hands out for applying per output. */
const APPLY_BYTES_MAX = 32 << 10;

/** The configuration of a member's Raft core, which counts time in ticks. */
export function raftConfigOf(options: ReplicaOptions, { random, files }: ReplicaParts): RaftConfig {
  return {
    ...raftDefaults,
    applyBytesMax: APPLY_BYTES_MAX,
    id: options.memberId,
    electionTicks: Math.max(2, Math.round(options.electionMs / options.heartbeatMs)),
    firstElectionTicksMax: Math.floor((options.firstElectionMsMax ?? Number.POSITIVE_INFINITY) / options.heartbeatMs),
    preVote: options.preVote,
    checkQuorum: options.checkQuorum,
    earlyElection: options.earlyElection,
    random: () => random.next(),
    files,
  };
}
