import { broadcastHeartbeat } from './heartbeat.ts';
import { hasQuorum, votersOf } from './quorum.ts';
import { envelope, type RaftState, sendOnceTermIsDurable } from './state.ts';
import { type LogIndex, type MessageOf, NO_MEMBER, type NodeId } from './types.ts';

/** A forwarded ReadIndex is retried this many times before it is dropped. */
const RETRIES_MAX = 15;

/**
 * ReadIndex (thesis §6.4): the leader records its commit index and confirms its leadership with one heartbeat round,
 * shared by all waiting reads. Lease reads would be unsafe here, because early campaigns can elect a new leader before
 * the old lease ends. Upstream: etcd-io/raft, read_only.go.
 */
export function requestRead(state: RaftState, from: NodeId, context: number): void {
  if (state.role !== 'leader') {
    // A follower forwards only its own reads, and only to a known leader.
    if (state.role !== 'follower' || state.leader === NO_MEMBER || from !== state.config.id) {
      refuse(state, from, context);
    } else if (state.forwardedReads.size >= state.config.readsMax) {
      state.outbox.refusedReads.push({ context, reason: 'tooManyReads' });
    } else {
      state.forwardedReads.set(context, 0);
      sendReadIndex(state, context);
    }
    return;
  }
  const { pendingReads, earlyReads, config, log } = state;
  if (pendingReads.length + earlyReads.length >= config.readsMax) {
    if (from === config.id) {
      state.outbox.refusedReads.push({ context, reason: 'tooManyReads' });
    }
    return;
  }
  // Until it commits an entry of its own term, a leader does not know the true commit index.
  if (log.termAt(log.committed) !== state.term) {
    earlyReads.push({ from, context });
    return;
  }
  // A sole voter is its own quorum.
  if (votersOf(state.configuration).length === 1) {
    releaseRead(state, from, context, log.committed);
    return;
  }
  // A round already in flight began before this read and cannot confirm it, so the read waits for the next.
  const idle = pendingReads.length === 0;
  pendingReads.push({ from, context, index: log.committed, round: state.heartbeatRound + 1 });
  if (idle) {
    startRound(state);
  }
}

/** Follower, on each tick: resends ReadIndex, which may have been lost. etcd's server retries after 500 ms. */
export function retryReadIndex(state: RaftState): void {
  const retryTicks = Math.ceil(state.config.electionTicks / 2);
  for (const [context, before] of state.forwardedReads) {
    const ticks = before + 1;
    if (ticks > RETRIES_MAX * retryTicks) {
      state.forwardedReads.delete(context);
    } else {
      state.forwardedReads.set(context, ticks);
    }
    if (ticks % retryTicks === 0) {
      sendReadIndex(state, context);
    }
  }
}

export function releaseEarlyReads(state: RaftState): void {
  const waiting = state.earlyReads;
  state.earlyReads = [];
  for (const { from, context } of waiting) {
    requestRead(state, from, context);
  }
}

/** Releases the reads whose heartbeat round a quorum has acknowledged. */
export function confirmReads(state: RaftState): void {
  const { pendingReads } = state;
  if (pendingReads.length === 0) {
    return;
  }
  let confirmed = 0;
  for (const read of pendingReads) {
    const holds = (id: NodeId) => id === state.config.id || (state.progress.get(id)?.round ?? 0) >= read.round;
    if (!hasQuorum(state.configuration, holds)) {
      break;
    }
    releaseRead(state, read.from, read.context, read.index);
    confirmed++;
  }
  if (confirmed === 0) {
    return;
  }
  pendingReads.splice(0, confirmed);
  if (pendingReads.length > 0) {
    startRound(state);
  }
}

export function onReadIndexReply(state: RaftState, message: MessageOf<'readIndexReply'>): void {
  if (message.from !== state.leader) {
    return;
  }
  state.forwardedReads.delete(message.context);
  state.outbox.reads.push({ context: message.context, index: message.index });
}

function sendReadIndex(state: RaftState, context: number): void {
  sendOnceTermIsDurable(state, { ...envelope(state, state.leader), kind: 'readIndex', context });
}

function startRound(state: RaftState): void {
  state.heartbeatRound++;
  broadcastHeartbeat(state);
}

function releaseRead(state: RaftState, to: NodeId, context: number, index: LogIndex): void {
  if (to === state.config.id) {
    state.outbox.reads.push({ context, index });
  } else {
    sendOnceTermIsDurable(state, { ...envelope(state, to), kind: 'readIndexReply', context, index });
  }
}

function refuse(state: RaftState, from: NodeId, context: number): void {
  if (from === state.config.id) {
    state.outbox.refusedReads.push({ context, reason: 'noLeader' });
  }
}
