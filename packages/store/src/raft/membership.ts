// Membership changes. Upstream: etcd-io/raft, raft.go (applyConfChange, switchToConfig).
import { assert } from '@wherry/formats';
import { changeConfiguration, isJoint } from './configuration.ts';
import { Progress } from './progress.ts';
import { membersOf, votersOf } from './quorum.ts';
import { confirmReads } from './reads.ts';
import { advanceCommit, broadcast } from './replication.ts';
import { becomeFollower, envelope, isVoter, type RaftState, sendOnceTermIsDurable } from './state.ts';
import { type Configuration, type ConfigurationChange, type LogIndex, NO_MEMBER, type RefusalReason } from './types.ts';

/**
 * Leader: appends a configuration change. Only one may be pending until it is applied here (thesis §4.1). In a joint
 * configuration only the change that leaves it is accepted.
 */
export function proposeConfiguration(state: RaftState, change: ConfigurationChange, data: Buffer): void {
  const reason = checkProposal(state, change);
  if (reason !== undefined) {
    state.outbox.refused.push({ data, reason });
  } else {
    append(state, data);
  }
}

function checkProposal(state: RaftState, change: ConfigurationChange): RefusalReason | undefined {
  if (state.role !== 'leader') {
    return 'noLeader';
  }
  if (state.transferee !== NO_MEMBER) {
    return 'transferring';
  }
  if (state.log.applied < state.pendingConfiguration || state.configuring !== undefined) {
    return 'pendingChange';
  }
  const after = changeConfiguration(state.configuration, change);
  return 'refused' in after ? 'impossibleChange' : undefined;
}

/** Leader: whether the joint configuration is applied and must now be left automatically. */
export function leaveIsDue(state: RaftState): boolean {
  const { configuration, log } = state;
  return (
    state.role === 'leader' &&
    isJoint(configuration) &&
    configuration.autoLeave &&
    state.transferee === NO_MEMBER &&
    state.configuring === undefined &&
    log.applied >= state.pendingConfiguration
  );
}

/** Appends an empty configuration entry, which leaves the joint configuration when applied. */
export function proposeLeave(state: RaftState): void {
  append(state, Buffer.alloc(0));
}

function append(state: RaftState, data: Buffer): void {
  state.log.append(state.term, [data], 'configuration');
  state.uncommittedBytes += data.length;
  state.pendingConfiguration = state.log.lastIndex;
  state.broadcastDue = true;
}

/**
 * The driver has applied the last configuration entry it was given.
 * @param change undefined if it had no effect
 */
export function configure(state: RaftState, index: LogIndex, change: ConfigurationChange | undefined): void {
  assert(state.configuring === index, () => `Configuration of entry ${index} was applied, ${state.configuring} is due`);
  state.configuring = undefined;
  const after = change === undefined ? undefined : changeConfiguration(state.configuration, change);
  if (after !== undefined && 'configuration' in after) {
    switchTo(state, after.configuration);
  }
}

function switchTo(state: RaftState, configuration: Configuration): void {
  state.configuration = configuration;
  if (state.role !== 'leader') {
    return;
  }
  const members = membersOf(configuration);
  for (const id of members) {
    if (id === state.config.id || state.progress.has(id)) {
      continue;
    }
    const progress = new Progress(state.config, state.log.lastIndex);
    // Count a new member as active, or the next CheckQuorum could run before it has had time to answer.
    progress.active = true;
    state.progress.set(id, progress);
  }
  if (!isVoter(state)) {
    stepDown(state);
    return;
  }
  for (const id of state.progress.keys()) {
    if (members.includes(id)) {
      continue;
    }
    // Best effort: tell the member that its removal is committed.
    sendCommit(state, id);
    state.progress.delete(id);
  }
  if (state.transferee !== NO_MEMBER && !votersOf(configuration).includes(state.transferee)) {
    state.transferee = NO_MEMBER;
  }
  // The quorum has changed, which may commit entries and confirm reads.
  advanceCommit(state);
  confirmReads(state);
  state.broadcastDue = true;
}

/**
 * A leader that is no longer a voter steps down. It sends TimeoutNow to an up-to-date voter to avoid an election
 * timeout.
 */
function stepDown(state: RaftState): void {
  broadcast(state);
  const successors = votersOf(state.configuration).filter(
    (id) => state.progress.get(id)?.match === state.log.lastIndex,
  );
  const [successor] = successors;
  if (successor !== undefined) {
    sendOnceTermIsDurable(state, { ...envelope(state, successor), kind: 'timeoutNow' });
  }
  becomeFollower(state, state.term, NO_MEMBER);
}

function sendCommit(state: RaftState, to: Parameters<typeof envelope>[1]): void {
  const match = state.progress.get(to)?.match ?? 0;
  const commit = Math.min(match, state.log.committed) as LogIndex;
  sendOnceTermIsDurable(state, { ...envelope(state, to), kind: 'heartbeat', commit, round: state.heartbeatRound });
}

/** False while a committed configuration change is unapplied (etcd's hasUnappliedConfChanges). */
export function hasAppliedConfChanges({ log, configuring }: RaftState): boolean {
  return configuring === undefined && !log.hasConfiguration(log.applied + 1, log.committed);
}
