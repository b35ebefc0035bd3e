// One member's Raft state machine. It sorts out terms, and passes each message on to election.ts, replication.ts or
// reads.ts.
//
// The problem. Members must agree on one sequence of writes, although any of them can crash, pause or be cut off. One
// leader can order the writes, but a leader that was replaced does not know it, and its messages still arrive.
//
// The idea. Time is divided into terms, each with at most one leader, and every message carries its sender's term.
// A member that sees a higher term adopts it and becomes a follower. A message of a lower term is not obeyed.
// `#onMessage` does that before any other code sees a message, with two exceptions that protect a healthy leader.
//
// The invariant. The term never falls, and a member votes once in a term. Two majorities always share a member, so an
// old leader cannot get a majority to accept anything once a new one is elected.
//
// `wherry lab run leader-cut-off --simulate` shows an old leader that commits nothing, and steps down.
//
// Upstream: etcd-io/raft, raft.go (Step) and rawnode.go. Sections (§) are those of the Raft paper, or of the thesis.

import { assert } from '@wherry/formats';
import { earlyElections } from './early-election.ts';
import {
  checkQuorum,
  countOwnVote,
  type Elections,
  onTimeoutNow,
  onVoteReply,
  rejectStaleLeader,
  timedElections,
} from './election.ts';
import { broadcastHeartbeat, onHeartbeat } from './heartbeat.ts';
import { RaftLog } from './log.ts';
import { configure, leaveIsDue, proposeConfiguration, proposeLeave } from './membership.ts';
import { votersOf } from './quorum.ts';
import { confirmReads, onReadIndexReply, requestRead, retryReadIndex } from './reads.ts';
import {
  advanceCommit,
  broadcast,
  maybeSendTimeoutNow,
  onAppendEntries,
  onAppendEntriesReject,
  onAppendEntriesReply,
  onInstallSnapshot,
  propose,
  sendAppendEntries,
} from './replication.ts';
import { becomeFollower, emptyOutbox, type RaftState, resetTimers } from './state.ts';
import {
  type HardState,
  type Input,
  type LogIndex,
  type Message,
  type MessageOf,
  NO_MEMBER,
  type NodeId,
  type Output,
  type Persisted,
  type RaftConfig,
  type Role,
  type Term,
} from './types.ts';

interface UnpersistedOutput {
  readonly sequence: number;
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** The commit index that becomes durable with this output. */
  readonly commit: LogIndex;
}

/**
 * `step` takes an input; `take` returns the work to do. The driver may step several times before it takes, and take
 * again before the last output is persisted, but it must persist outputs in order.
 */
export class Raft {
  readonly #state: RaftState;
  readonly #elections: Elections;
  #applyPauses = 0;
  #sequence = 0;
  /** Outputs that were taken and are not yet reported durable. */
  readonly #unpersisted: UnpersistedOutput[] = [];
  #lastHardState: HardState;

  constructor(config: RaftConfig, persisted: Persisted) {
    const { hardState, snapshot } = persisted;
    assert(config.heartbeatTicks < config.electionTicks, () => 'heartbeatTicks must be below electionTicks');
    this.#elections = config.earlyElection ? earlyElections : timedElections;
    this.#lastHardState = hardState;
    this.#state = {
      config,
      log: new RaftLog(persisted, config.files),
      configuration: snapshot.configuration,
      term: hardState.term,
      vote: hardState.vote,
      role: 'follower',
      leader: NO_MEMBER,
      electionElapsed: 0,
      heartbeatElapsed: 0,
      electionTimeout: config.electionTicks,
      lostLeader: NO_MEMBER,
      connected: new Set(),
      coldStart: true,
      deferredPreVote: undefined,
      deferredTicks: 0,
      byTransfer: false,
      votes: new Map(),
      progress: new Map(),
      transferee: NO_MEMBER,
      broadcastDue: false,
      pendingConfiguration: 0 as LogIndex,
      configuring: undefined,
      uncommittedBytes: 0,
      heartbeatRound: 0,
      pendingReads: [],
      earlyReads: [],
      forwardedReads: new Map(),
      persistedTerm: hardState.term,
      durableCommit: hardState.commit,
      outbox: emptyOutbox(),
    };

    resetTimers(this.#state);
    this.#elections.started(this.#state);
  }

  get role(): Role {
    return this.#state.role;
  }

  get term(): Term {
    return this.#state.term;
  }

  /** `NO_MEMBER` if no leader is known. */
  get leader(): NodeId {
    return this.#state.leader;
  }

  get committed(): LogIndex {
    return this.#state.log.committed;
  }

  get lastIndex(): LogIndex {
    return this.#state.log.lastIndex;
  }

  get firstIndex(): LogIndex {
    return this.#state.log.firstIndex;
  }

  /** The whole state, read-only, for status and the simulation's checkers. */
  get inspect(): Readonly<RaftState> {
    return this.#state;
  }

  step(input: Input): void {
    const state = this.#state;
    switch (input.kind) {
      case 'tick':
        this.#tick();
        return;
      case 'message':
        this.#onMessage(input.message);
        return;
      case 'propose':
        propose(state, input.data);
        return;
      case 'proposeConfiguration':
        proposeConfiguration(state, input.change, input.data);
        return;
      case 'configure':
        configure(state, input.index, input.change);
        this.#elections.configured(state);
        return;
      case 'read':
        requestRead(state, state.config.id, input.context);
        return;
      case 'persisted':
        this.#onPersisted(input.sequence);
        return;
      case 'connection':
        this.#onConnection(input.peer, input.up);
        return;
      case 'snapshotSent':
        state.progress.get(input.peer)?.snapshotDone(input.delivered);
        return;
      case 'transfer':
        this.#transfer(input.to);
        return;
      case 'snapshotTaken':
        state.log.compact(input.snapshot, input.keepFrom);
        return;
    }
    input satisfies never;
  }

  /** Returns the work that has accumulated since the last call. */
  take(): Output {
    const state = this.#state;
    if (leaveIsDue(state)) {
      proposeLeave(state);
    }
    if (state.broadcastDue) {
      broadcast(state);
    }

    const { outbox, log } = state;
    state.outbox = emptyOutbox();
    const entries = log.takeUnstable();
    // A new commit index can be learned again after a crash, so it is stored only along with a write that is due anyway.
    const isWriting = entries.length > 0 || outbox.install !== undefined;
    const storesHardState = this.#mustStoreHardState || (isWriting && log.committed !== this.#lastHardState.commit);
    const hardState = storesHardState ? log.hardState(state.term, state.vote) : undefined;
    if (hardState !== undefined) {
      this.#lastHardState = hardState;
    }

    const sequence = ++this.#sequence;
    if (hardState !== undefined || entries.length > 0) {
      const { lastIndex, lastTerm } = log;
      this.#unpersisted.push({ sequence, term: state.term, lastIndex, lastTerm, commit: this.#lastHardState.commit });
    }

    const apply = this.#mayApply ? log.takeApplicable(state.config.applyBytesMax, state.durableCommit) : [];
    const last = apply.at(-1);
    if (last?.kind === 'configuration') {
      state.configuring = last.index;
    }
    return { sequence, hardState, entries, apply, ...outbox };
  }

  /** Whether `take` would return any work. */
  get ready(): boolean {
    const { outbox, log, broadcastDue } = this.#state;
    return (
      broadcastDue ||
      log.unstableFrom <= log.lastIndex ||
      (this.#mayApply && log.applicableTo(this.#state.durableCommit) > log.applied) ||
      leaveIsDue(this.#state) ||
      this.#mustStoreHardState ||
      outbox.install !== undefined ||
      outbox.sendNow.length +
        outbox.sendAfterPersist.length +
        outbox.reads.length +
        outbox.refused.length +
        outbox.refusedReads.length >
        0
    );
  }

  /** Until a matching `resumeApplying`, committed entries stay in the log and are not handed out for applying. */
  pauseApplying(): void {
    this.#applyPauses++;
  }

  resumeApplying(): void {
    this.#applyPauses--;
  }

  get #mayApply(): boolean {
    return this.#state.configuring === undefined && this.#applyPauses === 0;
  }

  /**
   * Whether the term or the vote has changed, or a configuration entry is newly committed. Such an entry may be applied
   * only once that commit index is durable.
   */
  get #mustStoreHardState(): boolean {
    const { term, vote, log } = this.#state;
    const last = this.#lastHardState;
    return term !== last.term || vote !== last.vote || log.hasConfiguration(last.commit + 1, log.committed);
  }

  #onConnection(peer: NodeId, up: boolean): void {
    const state = this.#state;
    if (up) {
      state.connected.add(peer);
    } else {
      state.connected.delete(peer);
    }
    if (state.role !== 'leader') {
      this.#elections.connectionChanged(state, peer, up);
      return;
    }
    const progress = state.progress.get(peer);
    // Pipelined AppendEntries may have been lost with the connection (etcd's MsgUnreachable).
    if (!up && progress?.state === 'replicate') {
      progress.becomeProbe();
    }
  }

  #tick(): void {
    const state = this.#state;
    if (state.role !== 'leader') {
      this.#elections.tick(state);
      retryReadIndex(state);
      return;
    }
    state.electionElapsed++;
    state.heartbeatElapsed++;
    if (state.electionElapsed >= state.config.electionTicks) {
      state.electionElapsed = 0;
      // A leadership transfer that has not finished within an election timeout is abandoned.
      state.transferee = NO_MEMBER;
      if (state.config.checkQuorum) {
        checkQuorum(state);
      }
      if (this.role !== 'leader') {
        return;
      }
    }
    if (state.heartbeatElapsed >= state.config.heartbeatTicks) {
      broadcastHeartbeat(state);
    }
  }

  #onMessage(message: Message): void {
    const state = this.#state;
    if (message.to !== state.config.id || message.from === state.config.id) {
      return;
    }
    state.coldStart = false;

    if (message.term > state.term) {
      const isVoteRequest = message.kind === 'preVote' || message.kind === 'requestVote';
      // Leader stickiness (thesis §4.2.3): while the leader is alive, neither adopt the term nor answer, unless the
      // leader itself ordered the election.
      if (isVoteRequest && !message.transfer && state.config.checkQuorum && this.#elections.hasLiveLeader(state)) {
        if (message.kind === 'preVote') {
          this.#elections.preVoteIgnored(state, message);
        }
        return;
      }
      // PreVote and its grant carry a term that no member has entered yet. Any other higher term is real (Raft §5.1).
      const isPreVoteTerm = message.kind === 'preVote' || (message.kind === 'preVoteReply' && message.granted);
      if (!isPreVoteTerm) {
        becomeFollower(state, message.term, isFromLeader(message) ? message.from : NO_MEMBER);
      }
    } else if (message.term < state.term) {
      // Stale messages are dropped. A stale leader or pre-candidate gets a rejection with the current term, or it would
      // keep retrying.
      if (isFromLeader(message)) {
        rejectStaleLeader(state, message.from);
      } else if (message.kind === 'preVote') {
        this.#elections.onVoteRequest(state, message);
      }
      return;
    }

    this.#dispatch(message);
  }

  #dispatch(message: Message): void {
    const state = this.#state;
    switch (message.kind) {
      case 'preVote':
      case 'requestVote':
        this.#elections.onVoteRequest(state, message);
        return;
      case 'preVoteReply':
      case 'requestVoteReply':
        onVoteReply(state, message);
        return;
      case 'appendEntries':
      case 'heartbeat':
      case 'installSnapshot':
        this.#onLeaderMessage(message);
        return;
      case 'appendEntriesReply':
        onAppendEntriesReply(state, message);
        return;
      case 'appendEntriesReject':
        onAppendEntriesReject(state, message);
        return;
      case 'heartbeatReply':
        this.#onHeartbeatReply(message);
        return;
      case 'timeoutNow':
        onTimeoutNow(state);
        return;
      case 'propose':
        // Not forwarded a second time, so a proposal cannot loop between members.
        if (state.role === 'leader') {
          this.#proposeForwarded(message.data);
        }
        return;
      case 'readIndex':
        requestRead(state, message.from, message.context);
        return;
      case 'readIndexReply':
        onReadIndexReply(state, message);
        return;
    }
    message satisfies never;
  }

  /** Drops the refusals of a forwarded proposal: the follower's request times out or fails when the leader changes. */
  #proposeForwarded(data: readonly Buffer[]): void {
    const { refused } = this.#state.outbox;
    const { length } = refused;
    propose(this.#state, data);
    refused.length = length;
  }

  #onLeaderMessage(message: MessageOf<'appendEntries' | 'heartbeat' | 'installSnapshot'>): void {
    const state = this.#state;
    assert(
      state.role !== 'leader',
      () => `Members ${message.from} and ${state.config.id} both lead term ${state.term}`,
    );
    // Another candidate has won this term (Raft §5.2).
    if (state.role !== 'follower') {
      becomeFollower(state, state.term, message.from);
    }
    state.leader = message.from;
    state.electionElapsed = 0;
    state.lostLeader = NO_MEMBER;
    if (message.kind === 'appendEntries') {
      onAppendEntries(state, message);
    } else if (message.kind === 'heartbeat') {
      onHeartbeat(state, message);
    } else {
      onInstallSnapshot(state, message);
    }
  }

  #onHeartbeatReply(message: MessageOf<'heartbeatReply'>): void {
    const state = this.#state;
    const progress = state.progress.get(message.from);
    if (progress === undefined) {
      return;
    }
    progress.resume();
    progress.round = Math.max(progress.round, message.round);
    // The follower is alive but behind. Even an empty AppendEntries reveals whether earlier ones were lost.
    if (progress.match < state.log.lastIndex) {
      sendAppendEntries(state, message.from, progress, true);
    }
    confirmReads(state);
  }

  #onPersisted(sequence: number): void {
    const state = this.#state;
    for (
      let first = this.#unpersisted[0];
      first !== undefined && first.sequence <= sequence;
      first = this.#unpersisted[0]
    ) {
      this.#unpersisted.shift();
      state.persistedTerm = first.term;
      // The commit of a configuration entry is now durable, so followers may learn of it.
      if (state.role === 'leader' && state.log.hasConfiguration(state.durableCommit + 1, first.commit)) {
        state.broadcastDue = true;
      }
      state.durableCommit = Math.max(state.durableCommit, first.commit) as LogIndex;
      state.log.persistedTo(first.lastIndex, first.lastTerm);
    }
    // The leader's own log and a candidate's own vote count toward the quorum only once they are durable.
    if (state.role === 'leader') {
      advanceCommit(state);
    } else if (state.role === 'candidate') {
      countOwnVote(state);
    }
  }

  #transfer(to: NodeId): void {
    const state = this.#state;
    const progress = state.progress.get(to);
    if (state.role !== 'leader' || progress === undefined || !votersOf(state.configuration).includes(to)) {
      return;
    }
    state.transferee = to;
    state.electionElapsed = 0;
    // Thesis §3.10: bring the target up to date, then send TimeoutNow. Proposals are refused meanwhile.
    sendAppendEntries(state, to, progress, false);
    maybeSendTimeoutNow(state);
  }
}

function isFromLeader(message: Message): boolean {
  return message.kind === 'appendEntries' || message.kind === 'heartbeat' || message.kind === 'installSnapshot';
}
