// Upstream: etcd-io/raft, quorum/majority.go and quorum/joint.go.
import type { Configuration, LogIndex, NodeId } from './types.ts';

/** All voters, including the outgoing half of a joint configuration. */
export function votersOf({ voters, outgoing }: Configuration): NodeId[] {
  return outgoing.length === 0 ? [...voters] : [...new Set([...voters, ...outgoing])];
}

/** All voters and learners, sorted by ID. */
export function membersOf(configuration: Configuration): NodeId[] {
  const { learners, learnersNext } = configuration;
  return [...new Set([...votersOf(configuration), ...learners, ...learnersNext])].sort((a, b) => a - b);
}

/**
 * The highest index that a majority of `voters` and a majority of `outgoing` have reached. An empty half is ignored.
 */
export function quorumIndex({ voters, outgoing }: Configuration, matchOf: (id: NodeId) => LogIndex): LogIndex {
  return Math.min(majorityIndex(voters, matchOf), majorityIndex(outgoing, matchOf)) as LogIndex;
}

/** Whether the members for which `holds` is true form a quorum. */
export function hasQuorum({ voters, outgoing }: Configuration, holds: (id: NodeId) => boolean): boolean {
  return hasMajority(voters, holds) && hasMajority(outgoing, holds);
}

export type VoteResult = 'won' | 'lost' | 'pending';

/** `lost` as soon as either half can no longer reach a majority. */
export function voteResult(configuration: Configuration, votes: ReadonlyMap<NodeId, boolean>): VoteResult {
  if (hasQuorum(configuration, (id) => votes.get(id) === true)) {
    return 'won';
  }
  if (hasQuorum(configuration, (id) => votes.get(id) !== false)) {
    return 'pending';
  }
  return 'lost';
}

function majorityIndex(voters: readonly NodeId[], matchOf: (id: NodeId) => LogIndex): number {
  if (voters.length === 0) {
    return Number.POSITIVE_INFINITY;
  }
  if (voters.length === 1) {
    return matchOf(voters[0] as NodeId);
  }
  const matches = voters.map(matchOf).sort((a, b) => b - a);
  return matches[majority(voters) - 1] as LogIndex;
}

function hasMajority(voters: readonly NodeId[], holds: (id: NodeId) => boolean): boolean {
  if (voters.length === 0) {
    return true;
  }
  let count = 0;
  for (const id of voters) {
    if (holds(id)) {
      count++;
    }
  }
  return count >= majority(voters);
}

function majority(voters: readonly NodeId[]): number {
  return Math.floor(voters.length / 2) + 1;
}
