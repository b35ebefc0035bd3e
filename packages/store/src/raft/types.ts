// The interface of the Raft core: what goes in (`Input`), what members say to each other (`Message`), and what the
// code around the core must then do (`Output`). Read those three first.
//
// The problem. Raft's mistakes show only in rare orders of crashes, lost messages and slow disks. Code that itself
// waits for sockets and files cannot be put into such an order on purpose.
//
// The idea. The core does no I/O and has no clock. Time is a `tick` input, and a finished disk write is a `persisted`
// input. Its driver, replica/replica.ts, does the work. A test can be the driver, and choose every order.
//
// The invariant. A member promises nothing that a crash could make it forget. So an `Output` has two lists of messages:
// votes and acknowledgements of entries are in `sendAfterPersist`, and wait for the disk.
//
// A member that forgets its vote can vote twice in a term, which elects two leaders:
// `wherry lab run voter-restarts --simulate --bug forget-vote`.
//
// Upstream: etcd-io/raft, node.go (Ready) and raftpb/raft.proto.

import type { SlabFiles } from '../slabs/slab.ts';

declare const brand: unique symbol;

/** Member ID, 1 … 2^53-1; 0 means none. */
export type NodeId = number & { readonly [brand]: 'NodeId' };
export type Term = number & { readonly [brand]: 'Term' };
/** Position in the log; the first entry has index 1. */
export type LogIndex = number & { readonly [brand]: 'LogIndex' };

export const NO_MEMBER = 0 as NodeId;

export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  /** The proposed data. Empty for a new leader's first entry and for the change that leaves a joint configuration. */
  readonly data: Buffer;
  /** Absent for a normal entry. */
  readonly kind?: 'configuration';
}

/** State that must be durable before any message that depends on it is sent. */
export interface HardState {
  readonly term: Term;
  /** The candidate this member voted for in `term`, or `NO_MEMBER`. */
  readonly vote: NodeId;
  /** May lag behind the commit index in memory, but never exceeds the stored log. */
  readonly commit: LogIndex;
}

/**
 * The cluster's voters and learners. While `outgoing` is not empty the configuration is joint (thesis §4.3), and a
 * quorum is a majority of `voters` plus a majority of `outgoing`.
 */
export interface Configuration {
  readonly voters: readonly NodeId[];
  /** Voters of the configuration being left; empty unless joint. */
  readonly outgoing: readonly NodeId[];
  /** Learners receive the log but do not vote or count toward the quorum. */
  readonly learners: readonly NodeId[];
  /** Still voters in `outgoing`; learners once the joint configuration is left. */
  readonly learnersNext: readonly NodeId[];
  /** The leader leaves the joint configuration automatically once it is applied. */
  readonly autoLeave: boolean;
}

export function votersOnly(voters: readonly NodeId[]): Configuration {
  return { voters, outgoing: [], learners: [], learnersNext: [], autoLeave: false };
}

export interface MemberChange {
  /** Adding an existing member in the other role promotes or demotes it. */
  readonly kind: 'addVoter' | 'addLearner' | 'remove';
  readonly id: NodeId;
}

/** etcd-io/raft's ConfChangeV2. */
export interface ConfigurationChange {
  /**
   * `auto`: joint only for several changes, and then left automatically. `jointImplicit`: always joint, left
   * automatically. `jointExplicit`: joint until an empty change is proposed.
   */
  readonly transition: 'auto' | 'jointImplicit' | 'jointExplicit';
  readonly changes: readonly MemberChange[];
}

/** Describes the snapshot of the state after `index`. The driver holds the data. */
export interface SnapshotMeta {
  readonly index: LogIndex;
  readonly term: Term;
  readonly configuration: Configuration;
}

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
}

/**
 * The RPCs of the Raft paper and thesis as one-way messages. As in etcd, a heartbeat is a kind of its own rather than
 * an empty AppendEntries. A new kind does not compile until `Raft` and the peer codec handle it.
 */
export type Message = Envelope &
  (
    | {
        readonly kind: 'preVote' | 'requestVote';
        readonly lastIndex: LogIndex;
        readonly lastTerm: Term;
        readonly transfer: boolean;
      }
    | { readonly kind: 'preVoteReply' | 'requestVoteReply'; readonly granted: boolean }
    | {
        readonly kind: 'appendEntries';
        readonly prevIndex: LogIndex;
        readonly prevTerm: Term;
        readonly entries: readonly Entry[];
        readonly commit: LogIndex;
      }
    | { readonly kind: 'appendEntriesReply'; readonly match: LogIndex }
    | {
        /** `prevIndex` did not match; the logs can only agree at or below `hintIndex`, where the term is `hintTerm`. */
        readonly kind: 'appendEntriesReject';
        readonly prevIndex: LogIndex;
        readonly hintIndex: LogIndex;
        readonly hintTerm: Term;
      }
    | { readonly kind: 'heartbeat'; readonly commit: LogIndex; readonly round: number }
    | { readonly kind: 'heartbeatReply'; readonly round: number }
    | { readonly kind: 'installSnapshot'; readonly snapshot: SnapshotMeta }
    | { readonly kind: 'timeoutNow' }
    | { readonly kind: 'propose'; readonly data: readonly Buffer[] }
    | { readonly kind: 'readIndex'; readonly context: number }
    | { readonly kind: 'readIndexReply'; readonly context: number; readonly index: LogIndex }
  );

export type MessageOf<K extends Message['kind']> = Extract<Message, { readonly kind: K }>;

export interface RaftConfig {
  readonly id: NodeId;
  /**
   * Ticks without a message from the leader before a follower campaigns, randomized to 1–2 times this.
   * @default 10
   */
  readonly electionTicks: number;
  /**
   * Ticks between a leader's heartbeats. Must be well below `electionTicks`.
   * @default 1
   */
  readonly heartbeatTicks: number;
  /**
   * PreVote (thesis §9.6). Without it, a partitioned member that rejoins deposes a healthy leader.
   * @default true
   */
  readonly preVote: boolean;
  /**
   * A leader steps down without a responsive quorum, and followers of a live leader ignore candidates (thesis §6.2,
   * §4.2.3). Without it, a leader that can send but not receive blocks all writes.
   * @default true
   */
  readonly checkQuorum: boolean;
  /**
   * The mitigation `early-election`: campaign before the timeout when there is certainly no leader. It excludes reads
   * under a leader's lease.
   * @default false
   */
  readonly earlyElection: boolean;
  /**
   * The most ticks that a sole voter waits after its start until it campaigns. With 0 it leads at once.
   * @default Infinity
   */
  readonly firstElectionTicksMax: number;
  /**
   * Entry bytes per AppendEntries. A single larger entry is sent alone.
   * @default 1 MiB
   */
  readonly appendBytesMax: number;
  /**
   * Unacknowledged AppendEntries per follower, in count and bytes; beyond this the leader pauses.
   * @default 256, 16 MiB
   */
  readonly inflightMessagesMax: number;
  readonly inflightBytesMax: number;
  /**
   * Bytes of proposals not committed yet; beyond it new ones are refused.
   * @default 64 MiB
   */
  readonly uncommittedBytesMax: number;
  /**
   * Entry bytes handed out for applying at once, so that applying never takes long.
   * @default 4 MiB
   */
  readonly applyBytesMax: number;
  /**
   * Reads waiting for a leader's confirmation; beyond it new ones are refused.
   * @default 10000
   */
  readonly readsMax: number;
  /** Uniform in [0, 1): spreads election timeouts. Injected, so that a seed repeats a run. */
  readonly random: () => number;
  /** Where the data of applied entries goes once there is much of it. Without it, all stays in memory. */
  readonly files?: SlabFiles | undefined;
}

export const raftDefaults = {
  electionTicks: 10,
  heartbeatTicks: 1,
  preVote: true,
  checkQuorum: true,
  earlyElection: false,
  firstElectionTicksMax: Number.POSITIVE_INFINITY,
  appendBytesMax: 1 << 20,
  inflightMessagesMax: 256,
  inflightBytesMax: 16 << 20,
  uncommittedBytesMax: 64 << 20,
  applyBytesMax: 4 << 20,
  readsMax: 10_000,
} as const satisfies Partial<RaftConfig>;

/** The state that survives a restart. */
export interface Persisted {
  readonly hardState: HardState;
  readonly snapshot: SnapshotMeta;
  /** Contiguous; starts directly after the snapshot or overlaps it. */
  readonly entries: readonly Entry[];
}

export type Input =
  | { readonly kind: 'tick' }
  | { readonly kind: 'message'; readonly message: Message }
  /** Proposes commands. Each is appended, forwarded or listed in `Output.refused`. */
  | { readonly kind: 'propose'; readonly data: readonly Buffer[] }
  /** Proposes a configuration change, with `data` as the entry's content. Only the leader accepts it. */
  | { readonly kind: 'proposeConfiguration'; readonly change: ConfigurationChange; readonly data: Buffer }
  /**
   * Reports that a configuration entry was applied (etcd's ApplyConfChange); no further entries are handed out until
   * then. `change` is undefined if the driver rejected the change.
   */
  | { readonly kind: 'configure'; readonly index: LogIndex; readonly change: ConfigurationChange | undefined }
  /** ReadIndex. The result appears in `Output.reads` with the same context, unless leadership changes first. */
  | { readonly kind: 'read'; readonly context: number }
  /** Everything up to and including the output with this `sequence` is durable. */
  | { readonly kind: 'persisted'; readonly sequence: number }
  /** A connection to a peer came up, or broke and could not be re-established at once. */
  | { readonly kind: 'connection'; readonly peer: NodeId; readonly up: boolean }
  /** A snapshot stream to a peer ended. */
  | { readonly kind: 'snapshotSent'; readonly peer: NodeId; readonly delivered: boolean }
  /** Transfers leadership; abandoned after an election timeout. */
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** The driver has a durable snapshot, so entries before `keepFrom` may be dropped. */
  | { readonly kind: 'snapshotTaken'; readonly snapshot: SnapshotMeta; readonly keepFrom: LogIndex };

export type RefusalReason = 'noLeader' | 'transferring' | 'tooManyUncommitted' | 'tooManyReads' | ChangeRefusal;

/** `pendingChange`: the previous change is not applied yet. `impossibleChange`: invalid for this configuration. */
export type ChangeRefusal = 'pendingChange' | 'impossibleChange';

/** The work that the core hands to its driver (etcd's Ready). */
export interface Output {
  /** Increases by one per output. The driver passes it back in the `persisted` input. */
  readonly sequence: number;
  /**
   * Persist with `entries`, after earlier outputs. The entries replace any stored ones of the same or a higher index.
   */
  readonly hardState: HardState | undefined;
  readonly entries: readonly Entry[];
  /** Replace the state and the log with the snapshot that arrived with InstallSnapshot. */
  readonly install: SnapshotMeta | undefined;
  /** May be sent at once, before this output is durable. */
  readonly sendNow: readonly Message[];
  /** Must wait until this output and all before it are durable. */
  readonly sendAfterPersist: readonly Message[];
  /** Committed and durable here; apply in order. A configuration entry is always the last one. */
  readonly apply: readonly Entry[];
  /** Reads with this context may be answered once `index` is applied. */
  readonly reads: readonly { readonly context: number; readonly index: LogIndex }[];
  readonly refused: readonly { readonly data: Buffer; readonly reason: RefusalReason }[];
  readonly refusedReads: readonly { readonly context: number; readonly reason: RefusalReason }[];
}

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';
