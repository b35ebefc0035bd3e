// Leader election: RequestVote, PreVote, CheckQuorum and TimeoutNow. Upstream: etcd-io/raft, raft.go.
//
// etcd campaigns only when the election timer expires. This core also starts a PreVote early: when the connection to
// the leader is lost, and when a quorum has just started. Early candidates are staggered by ID, because no randomized
// timer separates them. These shortcuts affect only when an election starts, never who may win it.
import { hasAppliedConfChanges } from './membership.ts';
import { Progress } from './progress.ts';
import { hasQuorum, membersOf, type VoteResult, voteResult, votersOf } from './quorum.ts';
import { appendOwn } from './replication.ts';
import { becomeFollower, envelope, isVoter, type RaftState, reset, sendOnceTermIsDurable } from './state.ts';
import { type MessageOf, NO_MEMBER, type NodeId, type Term } from './types.ts';

/** Delay of an early campaign for each reachable voter with a lower ID. */
const STAGGER_TICKS = 2;
/** A deferred PreVote older than this is dropped: a candidate that still wants it has sent it again. */
const DEFERRED_TICKS_MAX = 3;

/** Advances the election timer of a member that is not the leader. */
export function tickElection(state: RaftState): void {
  state.electionElapsed++;
  // Learners never campaign.
  if (!isVoter(state)) return;
  const { deferredPreVote: deferred } = state;
  if (++state.deferredTicks > DEFERRED_TICKS_MAX) state.deferredPreVote = undefined;
  else if (deferred !== undefined && !hasLiveLeader(state)) {
    // The leader has timed out here too, and the other member's timer was slightly faster. Answering its PreVote avoids
    // a competing campaign.
    state.deferredPreVote = undefined;
    if (deferred.term > state.term) onVoteRequest(state, deferred);
  }
  // A follower that knows there is no leader waits only for its place in the stagger. A candidate waits the full
  // timeout before it starts over, and meanwhile repeats its requests.
  const followerTimeout =
    state.lostLeader !== NO_MEMBER || hasQuorumAtColdStart(state) ? staggerTicks(state) : state.electionTimeout;
  if (
    state.role === 'follower'
      ? state.electionElapsed >= followerTimeout
      : state.electionElapsed >= state.electionTimeout
  ) {
    campaign(state, state.config.preVote ? 'preVote' : 'election');
  } else if (state.role !== 'follower') sendVoteRequests(state);
}

/** CheckQuorum (thesis §6.2): a leader that has not heard from a quorum steps down, so that clients look elsewhere. */
export function checkQuorum(state: RaftState): void {
  const alive = hasQuorum(
    state.configuration,
    (id) => id === state.config.id || state.progress.get(id)?.active === true,
  );
  for (const progress of state.progress.values()) progress.active = false;
  if (!alive) becomeFollower(state, state.term, NO_MEMBER);
}

/**
 * A connection came up, or broke and could not be re-established at once. etcd has no such input apart from
 * ReportUnreachable; here it triggers the early campaigns.
 */
export function connectionChanged(state: RaftState, peer: NodeId, up: boolean): void {
  if (up) state.connected.add(peer);
  else state.connected.delete(peer);
  if (state.role === 'leader') {
    const progress = state.progress.get(peer);
    // Pipelined AppendEntries may have been lost with the connection (etcd's MsgUnreachable).
    if (!up && progress?.state === 'replicate') progress.becomeProbe();
    return;
  }
  if (up) {
    // The leader is back: return to the normal election timer.
    if (peer === state.lostLeader) state.lostLeader = NO_MEMBER;
    // A candidate's request to this peer was dropped while the connection was down.
    if (state.role !== 'follower') sendVoteRequests(state);
    else if (hasQuorumAtColdStart(state) && staggerTicks(state) === 0) campaign(state, 'preVote');
    return;
  }
  // Of lost connections, only a follower's connection to its leader matters.
  if (peer !== state.leader || state.role !== 'follower' || !mayCampaignEarly(state)) return;
  state.lostLeader = peer;
  state.electionElapsed = 0;
  const deferred = state.deferredPreVote;
  state.deferredPreVote = undefined;
  // Another follower noticed first: answer its PreVote instead of competing.
  if (deferred !== undefined && deferred.term > state.term) onVoteRequest(state, deferred);
  else if (isVoter(state) && staggerTicks(state) === 0) campaign(state, 'preVote');
}

/**
 * Whether a campaign may start before the election timeout. A needless one must be harmless: with PreVote it does not
 * raise the term, and with CheckQuorum the followers of a live leader ignore it. So both must be on.
 */
function mayCampaignEarly({ config }: RaftState): boolean {
  return config.preVote && config.checkQuorum;
}

/**
 * Whether this voter has received no message since it started and is connected to a quorum. The cluster is then
 * probably starting as a whole, and there is no leader to wait for; etcd waits a full election timeout here. If there
 * is a leader, its followers ignore the PreVote.
 */
function hasQuorumAtColdStart(state: RaftState): boolean {
  const { coldStart, leader, configuration, connected, config } = state;
  if (!coldStart || leader !== NO_MEMBER || !isVoter(state) || !mayCampaignEarly(state)) return false;
  return hasQuorum(configuration, (id) => id === config.id || connected.has(id));
}

/** Delay before an early campaign. The reachable voter with the lowest ID goes first, so the vote is not split. */
function staggerTicks(state: RaftState): number {
  const { lostLeader, connected, config } = state;
  const lowerIds = votersOf(state.configuration).filter(
    (id) => id < config.id && id !== lostLeader && connected.has(id),
  );
  return lowerIds.length * STAGGER_TICKS;
}

/**
 * Starts an election. `preVote` polls without raising the term; `election` starts a new term; `transfer` does so on
 * TimeoutNow, and voters then answer even though the leader is alive.
 */
export function campaign(state: RaftState, type: 'preVote' | 'election' | 'transfer'): void {
  // A committed but unapplied configuration change may alter the quorum.
  if (!hasAppliedConfChanges(state)) return;
  const isPreVote = type === 'preVote';
  const { id } = state.config;
  if (isPreVote) {
    const { lostLeader } = state;
    reset(state, 'preCandidate', state.term, NO_MEMBER);
    state.lostLeader = lostLeader;
  } else {
    reset(state, 'candidate', (state.term + 1) as Term, NO_MEMBER);
    state.vote = id;
  }
  state.byTransfer = type === 'transfer';
  // A real vote for ourselves counts only once it is durable (`countOwnVote`). Unlike etcd, RequestVote is sent
  // meanwhile, so the fsyncs of candidate and voters overlap. A PreVote needs no disk write, and a sole voter has no
  // rival.
  const alone = votersOf(state.configuration).every((voter) => voter === id);
  if ((isPreVote || alone) && recordVote(state, id, true) !== 'pending') return;
  sendVoteRequests(state);
}

/**
 * Sends PreVote or RequestVote to each voter that has not answered. Unlike etcd, this repeats on every tick, so a lost
 * message does not cost an election timeout.
 */
function sendVoteRequests(state: RaftState): void {
  const kind = state.role === 'preCandidate' ? 'preVote' : 'requestVote';
  const { lastIndex, lastTerm } = state.log;
  const term = (kind === 'preVote' ? state.term + 1 : state.term) as Term;
  for (const to of votersOf(state.configuration)) {
    if (to === state.config.id || state.votes.has(to)) continue;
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
  if (state.persistedTerm === state.term && !state.votes.has(id)) recordVote(state, id, true);
}

/** Handles RequestVote or PreVote. The caller has already adopted a higher term where that is required. */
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
  const granted = mayVote && isUpToDate && !isStale && !(isPreVote && winsPreVoteTie(state, message));
  const head = { from: state.config.id, to: message.from };
  if (isPreVote) {
    // A grant echoes the requested term, or the candidate would drop it as stale. A rejection carries our term.
    const term = granted ? message.term : state.term;
    sendOnceTermIsDurable(state, { ...head, term, kind: 'preVoteReply', granted });
    // Unlike etcd: there is no leader, and the candidate's log is too old to win while ours is newer. Campaign now
    // instead of waiting for the timer.
    const isLeaderless = state.role === 'follower' && isVoter(state) && !hasLiveLeader(state);
    if (!isUpToDate && isLeaderless && mayCampaignEarly(state)) campaign(state, 'preVote');
    return;
  }
  if (granted) {
    state.vote = message.from;
    state.electionElapsed = 0;
  }
  // The vote must be durable before it is sent, or after a crash this member could vote twice in one term.
  state.outbox.sendAfterPersist.push({ ...head, term: state.term, kind: 'requestVoteReply', granted });
}

/**
 * Tie-break that etcd does not have. Two pre-candidates with equal logs would grant each other's PreVote and then split
 * the real vote, so the lower ID rejects the higher one. It does so only for `STAGGER_TICKS`: if its own messages do
 * not arrive, it must not block the election.
 */
function winsPreVoteTie(state: RaftState, message: MessageOf<'preVote' | 'requestVote'>): boolean {
  const { lastIndex, lastTerm } = state.log;
  return (
    state.role === 'preCandidate' &&
    state.electionElapsed < STAGGER_TICKS &&
    state.config.id < message.from &&
    lastIndex === message.lastIndex &&
    lastTerm === message.lastTerm
  );
}

export function onVoteReply(state: RaftState, message: MessageOf<'preVoteReply' | 'requestVoteReply'>): void {
  const expected =
    state.role === 'preCandidate' ? 'preVoteReply' : state.role === 'candidate' ? 'requestVoteReply' : undefined;
  // Ignore late replies from another phase of the election.
  if (message.kind !== expected) return;
  // A granted PreVote carries the term it was requested for; a grant from an earlier campaign does not count.
  if (message.kind === 'preVoteReply' && message.granted && message.term !== state.term + 1) return;
  recordVote(state, message.from, message.granted);
}

/** TimeoutNow (thesis §3.10): the leader transfers leadership to this member, so PreVote is skipped. */
export function onTimeoutNow(state: RaftState): void {
  if (isVoter(state) && state.role !== 'leader') campaign(state, 'transfer');
}

/**
 * Whether this member has heard from a leader within the election timeout and is still connected to it. Vote requests
 * are then ignored, so that a partitioned member cannot disrupt the cluster (thesis §4.2.3 and §9.6).
 */
export function hasLiveLeader(state: RaftState): boolean {
  if (state.role === 'leader') return true;
  return (
    state.leader !== NO_MEMBER && state.lostLeader === NO_MEMBER && state.electionElapsed < state.config.electionTicks
  );
}

function recordVote(state: RaftState, from: NodeId, granted: boolean): VoteResult {
  if (!state.votes.has(from)) state.votes.set(from, granted);
  const result = voteResult(state.configuration, state.votes);
  // A quorum of other votes is not enough while our own term is not durable: after a crash this member could win the
  // same term again with a different log.
  if (result === 'won' && !state.votes.has(state.config.id)) return 'pending';
  if (result === 'won' && state.role === 'preCandidate') campaign(state, 'election');
  else if (result === 'won') becomeLeader(state);
  else if (result === 'lost') becomeFollower(state, state.term, NO_MEMBER);
  return result;
}

function becomeLeader(state: RaftState): void {
  reset(state, 'leader', state.term, state.config.id);
  for (const id of membersOf(state.configuration)) {
    if (id === state.config.id) continue;
    const progress = new Progress(state.config, state.log.lastIndex);
    progress.active = true;
    state.progress.set(id, progress);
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
