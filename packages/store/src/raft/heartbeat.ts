// Heartbeats keep followers from campaigning, carry the commit index, and confirm reads. Upstream: etcd-io/raft, raft.go.
import { assert } from '@wherry/formats';
import { envelope, type RaftState, sendOnceTermIsDurable } from './state.ts';
import type { LogIndex, MessageOf } from './types.ts';

export function broadcastHeartbeat(state: RaftState): void {
  state.heartbeatElapsed = 0;
  for (const [id, progress] of state.progress) {
    // A heartbeat has no consistency check, so it must not commit beyond the follower's match index.
    const commit = Math.min(progress.match, state.log.advertisedCommit(state.durableCommit)) as LogIndex;
    sendOnceTermIsDurable(state, { ...envelope(state, id), kind: 'heartbeat', commit, round: state.heartbeatRound });
  }
}

export function onHeartbeat(state: RaftState, message: MessageOf<'heartbeat'>): void {
  const { lastIndex } = state.log;
  // A heartbeat's commit index never exceeds what this follower acknowledged, so a shorter log means lost data.
  assert(
    message.commit <= lastIndex,
    () =>
      `tocommit(${message.commit}) is out of range [lastIndex(${lastIndex})]. Was the raft log corrupted, truncated, or lost? ` +
      `Entries ${lastIndex + 1} to ${message.commit} were acknowledged and are lost`,
  );
  state.log.commitTo(message.commit);
  sendOnceTermIsDurable(state, { ...envelope(state, message.from), kind: 'heartbeatReply', round: message.round });
}
