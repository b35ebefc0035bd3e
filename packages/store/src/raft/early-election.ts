// The mitigation `early-election`. etcd campaigns only when the election timer expires. These rules also start a PreVote
// when the connection to the leader is lost, and when a quorum has just started. Early candidates are staggered by ID,
// because no randomized timer separates them.
import { campaign, type Elections, hasLiveLeader, isSoleVoter, onVoteRequest, sendVoteRequests } from './election.ts';
import { hasQuorum, votersOf } from './quorum.ts';
import { envelope, isVoter, type RaftState, sendOnceTermIsDurable } from './state.ts';
import { type MessageOf, NO_MEMBER, type NodeId } from './types.ts';

/** Delay of an early campaign for each reachable voter with a lower ID. */
const STAGGER_TICKS = 2;
/** A deferred PreVote older than this is dropped: a candidate that still wants it has sent it again. */
const DEFERRED_TICKS_MAX = 3;

export const earlyElections: Elections = {
  started: campaignIfSoleVoter,
  configured: campaignIfSoleVoter,
  tick,
  connectionChanged,
  hasLiveLeader: hasConnectedLeader,
  onVoteRequest: answerVoteRequest,
  // The sender of the pre-vote may just have noticed the leader's death first.
  preVoteIgnored(state, message) {
    state.deferredPreVote = message;
    state.deferredTicks = 0;
  },
};

/** A sole voter campaigns at once, which saves an election timeout at each start. */
function campaignIfSoleVoter(state: RaftState): void {
  if (isSoleVoter(state) && state.role === 'follower' && state.leader === NO_MEMBER) {
    campaign(state, 'election');
  }
}

/** A leader to which the connection is lost does not count as alive. */
function hasConnectedLeader(state: RaftState): boolean {
  return hasLiveLeader(state) && state.lostLeader === NO_MEMBER;
}

function tick(state: RaftState): void {
  state.electionElapsed++;
  // Learners never campaign.
  if (!isVoter(state)) {
    return;
  }
  const { deferredPreVote: deferred } = state;
  state.deferredTicks++;
  if (state.deferredTicks > DEFERRED_TICKS_MAX) {
    state.deferredPreVote = undefined;
  } else if (deferred !== undefined && !hasConnectedLeader(state)) {
    // The leader has timed out here too, and the other member's timer was slightly faster. Answering its PreVote avoids
    // a competing campaign.
    state.deferredPreVote = undefined;
    if (deferred.term > state.term) {
      answerVoteRequest(state, deferred);
    }
  }
  // A follower that knows there is no leader waits only for its place in the stagger. A candidate waits the full
  // timeout before it starts over, and meanwhile repeats its requests, so a lost one costs only a tick.
  const isFollower = state.role === 'follower';
  const knowsOfNoLeader = state.lostLeader !== NO_MEMBER || hasQuorumAtColdStart(state);
  const timeoutTicks = isFollower && knowsOfNoLeader ? staggerTicks(state) : state.electionTimeout;
  if (state.electionElapsed >= timeoutTicks) {
    campaign(state, state.config.preVote ? 'preVote' : 'election');
  } else if (!isFollower) {
    sendVoteRequests(state);
  }
}

function connectionChanged(state: RaftState, peer: NodeId, up: boolean): void {
  if (up) {
    // The leader is back: return to the normal election timer.
    if (peer === state.lostLeader) {
      state.lostLeader = NO_MEMBER;
    }
    // A candidate's request to this peer was dropped while the connection was down.
    if (state.role !== 'follower') {
      sendVoteRequests(state);
    } else if (hasQuorumAtColdStart(state) && staggerTicks(state) === 0) {
      campaign(state, 'preVote');
    }
    return;
  }
  // The only lost connection that matters is a follower's connection to its leader.
  if (peer !== state.leader || state.role !== 'follower' || !mayCampaignEarly(state)) {
    return;
  }
  state.lostLeader = peer;
  state.electionElapsed = 0;
  const deferred = state.deferredPreVote;
  state.deferredPreVote = undefined;
  // Another follower noticed first: answer its PreVote instead of competing.
  if (deferred !== undefined && deferred.term > state.term) {
    answerVoteRequest(state, deferred);
  } else if (isVoter(state) && staggerTicks(state) === 0) {
    campaign(state, 'preVote');
  }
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
 * probably starting as a whole, and there is no leader to wait for; etcd waits for its timer here. If there
 * is a leader, its followers ignore the PreVote.
 */
function hasQuorumAtColdStart(state: RaftState): boolean {
  const { coldStart, leader, configuration, connected, config } = state;
  if (!coldStart || leader !== NO_MEMBER || !isVoter(state) || !mayCampaignEarly(state)) {
    return false;
  }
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

function answerVoteRequest(state: RaftState, message: MessageOf<'preVote' | 'requestVote'>): void {
  const isPreVote = message.kind === 'preVote';
  if (isPreVote && winsPreVoteTie(state, message)) {
    sendOnceTermIsDurable(state, { ...envelope(state, message.from), kind: 'preVoteReply', granted: false });
    return;
  }
  onVoteRequest(state, message);
  if (!isPreVote || state.log.isUpToDate(message.lastIndex, message.lastTerm)) {
    return;
  }
  // The candidate's log is too old to win, and ours is newer. If there is no leader, do not wait for the timer.
  const isLeaderless = state.role === 'follower' && isVoter(state) && !hasConnectedLeader(state);
  if (isLeaderless && mayCampaignEarly(state)) {
    campaign(state, 'preVote');
  }
}

/**
 * Two pre-candidates with equal logs would grant each other's PreVote and then split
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
