import type { RaftLog } from './log.ts';
import type { Progress } from './progress.ts';
import type {
  Configuration,
  Entry,
  LogIndex,
  Message,
  MessageOf,
  NodeId,
  RaftConfig,
  RefusalReason,
  Role,
  SnapshotMeta,
  Term,
} from './types.ts';
import { NO_MEMBER } from './types.ts';

/** Work collected since the last `take`, which turns it into an Output. */
export interface Outbox {
  sendNow: Message[];
  sendAfterPersist: Message[];
  reads: { readonly context: number; readonly index: LogIndex }[];
  refused: { readonly data: Buffer; readonly reason: RefusalReason }[];
  refusedReads: { readonly context: number; readonly reason: RefusalReason }[];
  install: SnapshotMeta | undefined;
}

/** A ReadIndex request that the leader has not confirmed yet. */
export interface PendingRead {
  readonly from: NodeId;
  readonly context: number;
  readonly index: LogIndex;
  /** The heartbeat round that a quorum must acknowledge. */
  readonly round: number;
}

/** A member's Raft state. Only the functions of this folder modify it. */
export interface RaftState {
  readonly config: RaftConfig;
  readonly log: RaftLog;
  configuration: Configuration;
  /** Never falls, also not across a restart. */
  term: Term;
  /** Set at most once in a term, and durable before the candidate hears of it. So a term has at most one leader. */
  vote: NodeId;
  role: Role;
  /** The leader of `term`, or `NO_MEMBER` while none is known. */
  leader: NodeId;
  electionElapsed: number;
  heartbeatElapsed: number;
  /** Randomized in [electionTicks, 2 × electionTicks) on each change of role. */
  electionTimeout: number;
  /** The leader, if the connection to it broke and reconnecting failed. This allows an early campaign. */
  lostLeader: NodeId;
  /** Peers with a live connection. It affects only the timing of elections, never safety. */
  readonly connected: Set<NodeId>;
  /** True until the first message arrives after a start; see `hasQuorumAtColdStart`. */
  coldStart: boolean;
  /** A PreVote that arrived while the leader seemed alive. It is answered if this member loses the leader too. */
  deferredPreVote: MessageOf<'preVote' | 'requestVote'> | undefined;
  /** Age of `deferredPreVote`. */
  deferredTicks: number;
  /** Candidate only: the campaign was started by TimeoutNow. */
  byTransfer: boolean;
  votes: Map<NodeId, boolean>;
  /** Leader only: replication progress of every other member. */
  progress: Map<NodeId, Progress>;
  /** Leader only: the target of a leadership transfer in progress. */
  transferee: NodeId;
  /** Leader only: AppendEntries must be sent. Deferred to `take`, so that one message carries many proposals. */
  broadcastDue: boolean;
  /** Leader only: index of the last configuration entry in the log that may not be applied yet. */
  pendingConfiguration: LogIndex;
  /** Index of the configuration entry that the driver was given and has not applied yet. */
  configuring: LogIndex | undefined;
  uncommittedBytes: number;
  heartbeatRound: number;
  /** Leader only: reads that wait for a heartbeat round, ordered by round. */
  pendingReads: PendingRead[];
  /** Leader only: reads that came before the first commit of the term. */
  earlyReads: { readonly from: NodeId; readonly context: number }[];
  /** Follower only: age in ticks of each unanswered ReadIndex, by context. */
  readonly forwardedReads: Map<number, number>;
  /** Highest term known to be durable here. */
  persistedTerm: Term;
  /** Highest commit index known to be durable here. */
  durableCommit: LogIndex;
  outbox: Outbox;
}

export function emptyOutbox(): Outbox {
  return { sendNow: [], sendAfterPersist: [], reads: [], refused: [], refusedReads: [], install: undefined };
}

export function isVoter(state: RaftState): boolean {
  const { voters, outgoing } = state.configuration;
  return voters.includes(state.config.id) || outgoing.includes(state.config.id);
}

/** The common fields of a message from this member in the current term. */
export function envelope(state: RaftState, to: NodeId): { from: NodeId; to: NodeId; term: Term } {
  return { from: state.config.id, to, term: state.term };
}

/**
 * Sends a message that depends only on the term: at once if the term is durable, otherwise after the next write. Votes
 * and match indexes always go to `sendAfterPersist`.
 */
export function sendOnceTermIsDurable(state: RaftState, message: Message): void {
  const { sendNow, sendAfterPersist } = state.outbox;
  (state.persistedTerm === state.term ? sendNow : sendAfterPersist).push(message);
}

export function resetTimers(state: RaftState): void {
  const { electionTicks, random } = state.config;
  state.electionElapsed = 0;
  state.heartbeatElapsed = 0;
  state.electionTimeout = electionTicks + Math.floor(random() * electionTicks);
}

/** Changes the role and possibly the term (etcd's reset). The vote is kept within a term. */
export function reset(state: RaftState, role: Role, term: Term, leader: NodeId): void {
  if (term !== state.term) {
    state.term = term;
    state.vote = NO_MEMBER;
  }
  state.role = role;
  state.leader = leader;
  state.lostLeader = NO_MEMBER;
  state.deferredPreVote = undefined;
  state.byTransfer = false;
  state.votes = new Map();
  state.progress = new Map();
  state.transferee = NO_MEMBER;
  state.broadcastDue = false;
  state.uncommittedBytes = 0;
  state.pendingConfiguration = 0 as LogIndex;
  state.pendingReads = [];
  state.earlyReads = [];
  state.forwardedReads.clear();
  resetTimers(state);
}

export function becomeFollower(state: RaftState, term: Term, leader: NodeId): void {
  reset(state, 'follower', term, leader);
}

export function entriesSize(entries: readonly Entry[]): number {
  let sizeBytes = 0;
  for (const { data } of entries) {
    sizeBytes += data.length;
  }
  return sizeBytes;
}
