// Log replication: from `propose` over AppendEntries to `advanceCommit`.
//
// The problem. A write may be acknowledged only when no crash of a minority can lose it. Followers lag, and may hold
// entries of an earlier leader that were never committed.
//
// The idea. Each AppendEntries names the index and term of the entry before its own. A follower that lacks that entry
// rejects it, and the leader goes back until the logs match; from there on its entries replace the follower's. An entry
// of the leader's own term is committed once a majority has it on disk, and all earlier ones with it. Members vote only
// for a candidate whose log is as new as their own, so every later leader has it too.
//
// The invariant. Two logs that have an entry with the same index and term are equal up to it (Log Matching, §5.3),
// and a committed entry is never replaced.
//
// A leader that counts only its own disk acknowledges writes that the next leader lacks:
// `wherry lab run leader-cut-off --simulate --bug commit-without-quorum`.
//
// Upstream: etcd-io/raft, raft.go (stepLeader, handleAppendEntries).

import { next } from './log.ts';
import type { Progress } from './progress.ts';
import { quorumIndex } from './quorum.ts';
import { releaseEarlyReads } from './reads.ts';
import { entriesSize, envelope, type RaftState, sendOnceTermIsDurable } from './state.ts';
import { type LogIndex, type MessageOf, NO_MEMBER, type NodeId, type RefusalReason } from './types.ts';

/** Appends a proposal on the leader, forwards it from a follower, or refuses it. */
export function propose(state: RaftState, data: readonly Buffer[]): void {
  const refuse = (reason: RefusalReason) => {
    for (const each of data) {
      state.outbox.refused.push({ data: each, reason });
    }
  };
  if (state.role !== 'leader') {
    if (state.leader === NO_MEMBER || state.role !== 'follower') {
      refuse('noLeader');
    } else {
      sendOnceTermIsDurable(state, { ...envelope(state, state.leader), kind: 'propose', data });
    }
  } else if (state.transferee !== NO_MEMBER) {
    refuse('transferring');
  } else if (state.uncommittedBytes >= state.config.uncommittedBytesMax) {
    refuse('tooManyUncommitted');
  } else {
    appendOwn(state, data);
  }
}

/** Leader: appends entries in the current term. They are sent at the next `take`. */
export function appendOwn(state: RaftState, data: readonly Buffer[]): void {
  state.log.append(state.term, data);
  for (const each of data) {
    state.uncommittedBytes += each.length;
  }
  state.broadcastDue = true;
}

/** Leader: advances the commit index to what a quorum has persisted. */
export function advanceCommit(state: RaftState): void {
  const { log } = state;
  const index = quorumIndex(state.configuration, (id) =>
    id === state.config.id ? log.persisted : (state.progress.get(id)?.match ?? (0 as LogIndex)),
  );
  // Only an entry of the current term is committed by counting replicas (Raft §5.4.2, figure 8).
  if (index <= log.committed || log.termAt(index) !== state.term) {
    return;
  }
  state.uncommittedBytes = Math.max(
    0,
    state.uncommittedBytes - entriesSize(log.slice(next(log.committed), index, Infinity)),
  );
  const advertised = log.advertisedCommit(state.durableCommit);
  log.commitTo(index);
  if (log.advertisedCommit(state.durableCommit) > advertised) {
    state.broadcastDue = true;
  }
  releaseEarlyReads(state);
}

/** Leader: sends each follower the entries it lacks, as far as flow control allows. */
export function broadcast(state: RaftState): void {
  state.broadcastDue = false;
  for (const [id, progress] of state.progress) {
    sendAppendEntries(state, id, progress, true);
  }
}

/** @param evenEmpty also send an AppendEntries without entries, to deliver the commit index */
export function sendAppendEntries(state: RaftState, to: NodeId, progress: Progress, evenEmpty: boolean): void {
  const { log, config } = state;
  for (let first = true; !progress.paused; first = false) {
    const prevIndex = (progress.next - 1) as LogIndex;
    const prevTerm = log.termAt(prevIndex);
    // The entries that the follower needs are compacted.
    if (prevTerm === undefined) {
      sendSnapshot(state, to, progress);
      return;
    }

    const entries = log.slice(progress.next, log.lastIndex, config.appendBytesMax);
    if (entries.length === 0 && !(first && evenEmpty)) {
      return;
    }
    const commit = Math.min(log.advertisedCommit(state.durableCommit), prevIndex + entries.length) as LogIndex;
    sendOnceTermIsDurable(state, {
      ...envelope(state, to),
      kind: 'appendEntries',
      prevIndex,
      prevTerm,
      entries,
      commit,
    });
    progress.sent((prevIndex + entries.length) as LogIndex, entries.length, entriesSize(entries));
    if (entries.length === 0) {
      return;
    }
  }
}

/** Follower: handles AppendEntries from the leader of the current term. */
export function onAppendEntries(state: RaftState, message: MessageOf<'appendEntries'>): void {
  const { log } = state;
  const head = envelope(state, message.from);
  const reply = (match: LogIndex) => state.outbox.sendAfterPersist.push({ ...head, kind: 'appendEntriesReply', match });

  // A delayed message. Committed entries always match the leader's, so report the commit index.
  if (message.prevIndex < log.committed) {
    reply(log.committed);
    return;
  }

  // The consistency check failed (Raft §5.3): hint at the last index where the logs can match.
  if (!log.matches(message.prevIndex, message.prevTerm)) {
    const hint = log.findConflictByTerm(Math.min(message.prevIndex, log.lastIndex), message.prevTerm);
    const { prevIndex } = message;
    sendOnceTermIsDurable(state, {
      ...head,
      kind: 'appendEntriesReject',
      prevIndex,
      hintIndex: hint.index,
      hintTerm: hint.term,
    });
    return;
  }

  log.merge(message.entries);
  const lastNew = (message.prevIndex + message.entries.length) as LogIndex;
  // Entries after `lastNew` are unverified and may still be overwritten.
  log.commitTo(Math.min(message.commit, lastNew) as LogIndex);
  reply(lastNew);
}

/** Follower: handles InstallSnapshot after the driver has received the whole snapshot. */
export function onInstallSnapshot(state: RaftState, message: MessageOf<'installSnapshot'>): void {
  const { log } = state;
  const { snapshot } = message;
  const head = envelope(state, message.from);
  // If the log already holds the snapshot's last entry, only commit up to it. A snapshot at or below the commit index
  // is obsolete. Otherwise it replaces the log.
  if (snapshot.index > log.committed && log.matches(snapshot.index, snapshot.term)) {
    log.commitTo(snapshot.index);
  } else if (snapshot.index > log.committed) {
    log.reset(snapshot);
    state.configuration = snapshot.configuration;
    state.outbox.install = snapshot;
    state.configuring = undefined;
  }
  state.outbox.sendAfterPersist.push({ ...head, kind: 'appendEntriesReply', match: log.committed });
}

export function onAppendEntriesReply(state: RaftState, message: MessageOf<'appendEntriesReply'>): void {
  const progress = state.progress.get(message.from);
  if (progress === undefined) {
    return;
  }
  progress.active = true;
  // A duplicate acknowledgement matters only if it may have unpaused the follower.
  const wasPaused = progress.paused;
  if (progress.acknowledge(message.match)) {
    advanceCommit(state);
  } else if (!wasPaused) {
    return;
  }
  sendAppendEntries(state, message.from, progress, false);
  maybeSendTimeoutNow(state);
}

export function onAppendEntriesReject(state: RaftState, message: MessageOf<'appendEntriesReject'>): void {
  const progress = state.progress.get(message.from);
  if (progress === undefined) {
    return;
  }
  progress.active = true;
  // Apply the follower's hint to our own log too, to skip whole terms instead of one entry per round trip.
  const agreeAt =
    message.hintTerm > 0 ? state.log.findConflictByTerm(message.hintIndex, message.hintTerm).index : message.hintIndex;
  if (progress.reject(message.prevIndex, agreeAt)) {
    sendAppendEntries(state, message.from, progress, true);
  }
}

/** Leader: sends TimeoutNow once the transfer target's log is complete. */
export function maybeSendTimeoutNow(state: RaftState): void {
  const { transferee } = state;
  if (transferee === NO_MEMBER || state.progress.get(transferee)?.match !== state.log.lastIndex) {
    return;
  }
  sendOnceTermIsDurable(state, { ...envelope(state, transferee), kind: 'timeoutNow' });
}

function sendSnapshot(state: RaftState, to: NodeId, progress: Progress): void {
  // Do not open a snapshot for a follower that is not responding.
  if (!progress.active) {
    return;
  }
  const { snapshot } = state.log;
  progress.becomeSnapshot(snapshot.index);
  sendOnceTermIsDurable(state, { ...envelope(state, to), kind: 'installSnapshot', snapshot });
}
