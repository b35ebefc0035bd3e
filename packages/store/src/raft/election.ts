// Leader election: RequestVote, PreVote, CheckQuorum and TimeoutNow. Upstream: etcd-io/raft, raft.go.
//
// A member campaigns only when its election timer expires, so a dead leader costs one to two election timeouts even if
// its connections close at once. early-election.ts has the mitigation of that name.
import { hasAppliedConfChanges } from './membership.ts';
import { Progress } from './progress.ts';
import { hasQuorum, membersOf, type VoteResult, voteResult, votersOf } from './quorum.ts';
import { appendOwn } from './replication.ts';
import { becomeFollower, envelope, isVoter, type RaftState, reset, sendOnceTermIsDurable } from './state.ts';
import { type MessageOf, NO_MEMBER, type NodeId, type Term } from './types.ts';

/** Decides when an election starts, never who may win it. */
export interface Elections {
  started(state: RaftState): void;
  /** A configuration change has been applied. */
  configured(state: RaftState): void;
  /** A tick on a member that is not the leader. */
  tick(state: RaftState): void;
  /** A connection of a member that is not the leader came up, or broke and could not be re-established at once. */
  connectionChanged(state: RaftState, peer: NodeId, up: boolean): void;
  /** While this holds, vote requests are ignored, so that a partitioned member cannot disrupt the cluster. */
  hasLiveLeader(state: RaftState): boolean;
  onVoteRequest(state: RaftState, message: MessageOf<'preVote' | 'requestVote'>): void;
  /** A PreVote was not answered, because the leader seems alive. */
  preVoteIgnored(state: RaftState, message: MessageOf<'preVote' | 'requestVote'>): void;
}

/** etcd's elections. To shorten a cold start, it advances the timer once (etcdserver's adjustTicks). */
export const timedElections: Elections = {
  started(state) {
    if (!isSoleVoter(state)) {
      return;
    }
    const { electionTicks, firstElectionTicksMax } = state.config;
    state.electionElapsed = Math.max(electionTicks - 1, state.electionTimeout - firstElectionTicksMax);
    if (state.electionElapsed >= state.electionTimeout) {
      campaign(state, 'election');
    }
  },
  configured() {},
  tick(state) {
    state.electionElapsed++;
    // Learners never campaign. A candidate that has not won within its timeout starts over.
    if (!isVoter(state) || state.electionElapsed < state.electionTimeout) {
      return;
    }
    const { electionTimeout } = state;
    campaign(state, state.config.preVote ? 'preVote' : 'election');
    // A PreVote draws no new timeout, so a member that is cut off repeats it at a fixed interval.
    if (state.role === 'preCandidate') {
      state.electionTimeout = electionTimeout;
    }
  },
  connectionChanged(state) {
    if (!state.coldStart || state.connected.size < 2) {
      return;
    }
    state.coldStart = false;
    // Two ticks remain, in which the heartbeat of an existing leader can arrive.
    state.electionElapsed += state.config.electionTicks - 2;
  },
  hasLiveLeader,
  onVoteRequest,
  preVoteIgnored() {},
};

export function isSoleVoter({ configuration, config }: RaftState): boolean {
  const voters = votersOf(configuration);
  return voters.length === 1 && voters[0] === config.id;
}

/** CheckQuorum (thesis §6.2): a leader that has not heard from a quorum steps down, so that clients look elsewhere. */
export function checkQuorum(state: RaftState): void {
  const alive = hasQuorum(
    state.configuration,
    (id) => id === state.config.id || state.progress.get(id)?.active === true,
  );
  for (const progress of state.progress.values()) {
    progress.active = false;
  }
  if (!alive) {
    becomeFollower(state, state.term, NO_MEMBER);
  }
}

/**
 * Starts an election. `preVote` polls without raising the term; `election` starts a new term; `transfer` does so on
 * TimeoutNow, and voters then answer even though the leader is alive.
 */
export function campaign(state: RaftState, type: 'preVote' | 'election' | 'transfer'): void {
  // A committed but unapplied configuration change may alter the quorum.
  if (!hasAppliedConfChanges(state)) {
    return;
  }
  const isPreVote = type === 'preVote';
  const { id } = state.config;
  if (isPreVote) {
    reset(state, 'preCandidate', state.term, NO_MEMBER);
  } else {
    reset(state, 'candidate', (state.term + 1) as Term, NO_MEMBER);
    state.vote = id;
  }
  state.byTransfer = type === 'transfer';
  // A real vote for ourselves counts only once it is durable (`countOwnVote`). Unlike etcd, RequestVote is sent
  // meanwhile, so the fsyncs of candidate and voters overlap. A PreVote needs no disk write, and a sole voter has no
  // rival.
  const alone = votersOf(state.configuration).every((voter) => voter === id);
  if ((isPreVote || alone) && recordVote(state, id, true) !== 'pending') {
    return;
  }
  sendVoteRequests(state);
}

/** Sends PreVote or RequestVote to each voter that has not answered. */
export function sendVoteRequests(state: RaftState): void {
  const kind = state.role === 'preCandidate' ? 'preVote' : 'requestVote';
  const { lastIndex, lastTerm } = state.log;
  const term = (kind === 'preVote' ? state.term + 1 : state.term) as Term;
  for (const to of votersOf(state.configuration)) {
    if (to === state.config.id || state.votes.has(to)) {
      continue;
    }
    state.outbox.sendNow.push({
      kind,
      from: state.config.id,
      to,
      term,
      lastIndex,
      lastTerm,
      transfer: state.byTransfer,
    });
  }
}

/** Counts a candidate's vote for itself once its term and vote are durable. */
export function countOwnVote(state: RaftState): void {
  const { id } = state.config;
  if (state.persistedTerm === state.term && !state.votes.has(id)) {
    recordVote(state, id, true);
  }
}

/**
 * Handles RequestVote or PreVote. The caller has already adopted a higher term where that is required.
 *
 * A learner votes too. It may have been promoted without knowing it yet, and its vote may then be needed for a quorum.
 * A candidate asks only the members that it knows as voters.
 */
export function onVoteRequest(state: RaftState, message: MessageOf<'preVote' | 'requestVote'>): void {
  const isPreVote = message.kind === 'preVote';
  // Allowed: a repeat of the vote already cast, the first vote in a term without a leader, or a PreVote for a future
  // term, which promises nothing.
  const mayVote =
    state.vote === message.from ||
    (state.vote === NO_MEMBER && state.leader === NO_MEMBER) ||
    (isPreVote && message.term > state.term);
  const isUpToDate = state.log.isUpToDate(message.lastIndex, message.lastTerm);
  // A candidate of an older term cannot win; the rejection tells it the current term.
  const isStale = message.term < state.term;
  const granted = mayVote && isUpToDate && !isStale;
  const head = { from: state.config.id, to: message.from };
  if (isPreVote) {
    // A grant echoes the requested term, or the candidate would drop it as stale. A rejection carries our term.
    const term = granted ? message.term : state.term;
    sendOnceTermIsDurable(state, { ...head, term, kind: 'preVoteReply', granted });
    return;
  }
  if (granted) {
    state.vote = message.from;
    state.electionElapsed = 0;
  }
  // The vote must be durable before it is sent, or after a crash this member could vote twice in one term.
  state.outbox.sendAfterPersist.push({ ...head, term: state.term, kind: 'requestVoteReply', granted });
}

export function onVoteReply(state: RaftState, message: MessageOf<'preVoteReply' | 'requestVoteReply'>): void {
  const expected =
    state.role === 'preCandidate' ? 'preVoteReply' : state.role === 'candidate' ? 'requestVoteReply' : undefined;
  // Ignore late replies from another phase of the election.
  if (message.kind !== expected) {
    return;
  }
  // A granted PreVote carries the term it was requested for; a grant from an earlier campaign does not count.
  if (message.kind === 'preVoteReply' && message.granted && message.term !== state.term + 1) {
    return;
  }
  recordVote(state, message.from, message.granted);
}

/** TimeoutNow (thesis §3.10): the leader transfers leadership to this member, so PreVote is skipped. */
export function onTimeoutNow(state: RaftState): void {
  if (isVoter(state) && state.role !== 'leader') {
    campaign(state, 'transfer');
  }
}

/** Whether this member leads, or has heard from a leader within the election timeout (thesis §4.2.3 and §9.6). */
export function hasLiveLeader(state: RaftState): boolean {
  if (state.role === 'leader') {
    return true;
  }
  return state.leader !== NO_MEMBER && state.electionElapsed < state.config.electionTicks;
}

function recordVote(state: RaftState, from: NodeId, granted: boolean): VoteResult {
  if (!state.votes.has(from)) {
    state.votes.set(from, granted);
  }
  const result = voteResult(state.configuration, state.votes);
  // A quorum of other votes is not enough while our own term is not durable: after a crash this member could win the
  // same term again with a different log.
  if (result === 'won' && !state.votes.has(state.config.id)) {
    return 'pending';
  }
  if (result === 'won' && state.role === 'preCandidate') {
    campaign(state, 'election');
  } else if (result === 'won') {
    becomeLeader(state);
  } else if (result === 'lost') {
    becomeFollower(state, state.term, NO_MEMBER);
  }
  return result;
}

function becomeLeader(state: RaftState): void {
  reset(state, 'leader', state.term, state.config.id);
  for (const id of membersOf(state.configuration)) {
    if (id === state.config.id) {
      continue;
    }
    state.progress.set(id, new Progress(state.config, state.log.lastIndex));
  }
  // The uncommitted tail may hold a configuration change, so allow no new one until all of it is applied.
  state.pendingConfiguration = state.log.lastIndex;
  // Append an empty entry: entries of earlier terms commit only together with one of this term (Raft §5.4.2).
  appendOwn(state, [Buffer.alloc(0)]);
}

/**
 * Tells a leader of an older term the current one, so that it steps down. etcd does this only with CheckQuorum or
 * PreVote enabled.
 */
export function rejectStaleLeader(state: RaftState, to: NodeId): void {
  sendOnceTermIsDurable(state, { ...envelope(state, to), kind: 'requestVoteReply', granted: false });
}
