// Upstream: etcd-io/raft, confchange/confchange.go.
import { membersOf } from './quorum.ts';
import type { Configuration, ConfigurationChange, NodeId } from './types.ts';

export type ChangeOutcome =
  | { readonly configuration: Configuration }
  /** The change is invalid for this configuration, which stays as it is. */
  | { readonly refused: string };

/** A mutable copy of a configuration. */
interface Draft {
  readonly voters: Set<NodeId>;
  readonly outgoing: Set<NodeId>;
  readonly learners: Set<NodeId>;
  readonly learnersNext: Set<NodeId>;
}

/**
 * Applies a ConfChangeV2. An empty change leaves the joint configuration; several changes at once, or an explicit
 * transition, enter one; a single change is applied directly.
 */
export function changeConfiguration(before: Configuration, change: ConfigurationChange): ChangeOutcome {
  if (leavesJoint(change)) {
    return leaveJoint(before);
  }
  if (entersJoint(change)) {
    return enterJoint(before, change);
  }
  return changeOne(before, change);
}

/** Whether this is the empty change that ends a joint configuration. */
export function leavesJoint(change: ConfigurationChange): boolean {
  return change.changes.length === 0 && change.transition === 'auto';
}

export function entersJoint({ transition, changes }: ConfigurationChange): boolean {
  return transition !== 'auto' || changes.length > 1;
}

export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

function enterJoint(before: Configuration, change: ConfigurationChange): ChangeOutcome {
  if (isJoint(before)) {
    return { refused: 'the configuration is joint already' };
  }
  if (before.voters.length === 0) {
    return { refused: 'a configuration without voters cannot become joint' };
  }
  const draft = toDraft(before);
  for (const id of before.voters) {
    draft.outgoing.add(id);
  }
  return applyChanges(draft, change, change.transition !== 'jointExplicit');
}

function leaveJoint(before: Configuration): ChangeOutcome {
  if (!isJoint(before)) {
    return { refused: 'the configuration is not joint' };
  }
  const learners = sorted([...before.learners, ...before.learnersNext]);
  const configuration = { voters: before.voters, outgoing: [], learners, learnersNext: [], autoLeave: false };
  return { configuration };
}

function changeOne(before: Configuration, change: ConfigurationChange): ChangeOutcome {
  if (isJoint(before)) {
    return { refused: 'the configuration is joint: it has to be left first' };
  }
  return applyChanges(toDraft(before), change, false);
}

function applyChanges(draft: Draft, change: ConfigurationChange, autoLeave: boolean): ChangeOutcome {
  for (const { kind, id } of change.changes) {
    if (kind === 'addVoter') {
      addVoter(draft, id);
    } else if (kind === 'addLearner') {
      addLearner(draft, id);
    } else {
      remove(draft, id);
    }
  }
  if (draft.voters.size === 0) {
    return { refused: 'no voter would be left' };
  }
  const configuration = {
    voters: sorted(draft.voters),
    outgoing: sorted(draft.outgoing),
    learners: sorted(draft.learners),
    learnersNext: sorted(draft.learnersNext),
    autoLeave,
  };
  return { configuration };
}

function addVoter({ voters, learners, learnersNext }: Draft, id: NodeId): void {
  learners.delete(id);
  learnersNext.delete(id);
  voters.add(id);
}

/** A demoted voter of the outgoing half waits in `learnersNext`: no member may be voter and learner at once. */
function addLearner({ voters, outgoing, learners, learnersNext }: Draft, id: NodeId): void {
  voters.delete(id);
  (outgoing.has(id) ? learnersNext : learners).add(id);
}

function remove({ voters, learners, learnersNext }: Draft, id: NodeId): void {
  voters.delete(id);
  learners.delete(id);
  learnersNext.delete(id);
}

function toDraft({ voters, outgoing, learners, learnersNext }: Configuration): Draft {
  return {
    voters: new Set(voters),
    outgoing: new Set(outgoing),
    learners: new Set(learners),
    learnersNext: new Set(learnersNext),
  };
}

function sorted(ids: Iterable<NodeId>): NodeId[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}

/** Returns the first invariant that the configuration violates, if any. */
export function findViolation(configuration: Configuration): string | undefined {
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration;
  for (const id of learners) {
    if (voters.includes(id) || outgoing.includes(id)) {
      return `${id} is both voter and learner`;
    }
  }
  for (const id of learnersNext) {
    if (!outgoing.includes(id)) {
      return `${id} is in learnersNext but is not an outgoing voter`;
    }
  }
  for (const id of learnersNext) {
    if (voters.includes(id)) {
      return `${id} is in both voters and learnersNext`;
    }
  }
  if (outgoing.length === 0 && (learnersNext.length > 0 || autoLeave)) {
    return 'it has learnersNext or autoLeave but is not joint';
  }
  return membersOf(configuration).length > 0 && voters.length === 0 ? 'it has no voters' : undefined;
}
