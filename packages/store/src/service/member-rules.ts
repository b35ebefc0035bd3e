// Safety checks of membership changes (--strict-reconfig-check). Upstream: etcd, server/etcdserver/server.go
// (mayAddMember, mayRemoveMember, isLearnerReady).
import type { Refusal } from '../mvcc/refusal.ts';
import { votersOf } from '../raft/quorum.ts';
import type { NodeId } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';

/** Fraction of the leader's log that a learner needs before it can be promoted, as in etcd. */
const READY_FRACTION = 0.9;

/** Refuses a new voter if the enlarged cluster would lack a working quorum. */
export function mayAddVoter(replica: Replica): Refusal | undefined {
  const { voters, started, connected } = countVoters(replica);
  // As in etcd, growing from one voter to two is always allowed; a cluster could not grow otherwise.
  if (voters === 1) {
    return undefined;
  }
  if (started < Math.floor((voters + 1) / 2) + 1) {
    return { refused: 'notEnoughStarted' };
  }
  return connected < voters ? { refused: 'unhealthy' } : undefined;
}

export function mayRemove(replica: Replica, id: NodeId): Refusal | undefined {
  const { configuration } = replica.raft.inspect;
  if (replica.cluster.member(id) === undefined) {
    return { refused: 'memberNotFound' };
  }
  if (!votersOf(configuration).includes(id)) {
    return undefined;
  }
  const { voters, started, connected } = countVoters(replica);
  const isStarted = hasStarted(replica, id);
  const needed = Math.floor((voters - 1) / 2) + 1;
  if (voters === 1 || started - Number(isStarted) < needed) {
    return { refused: 'notEnoughStarted' };
  }
  // Removing a disconnected member cannot reduce the working quorum.
  if (!isConnected(replica, id)) {
    return undefined;
  }
  return connected - 1 < needed ? { refused: 'unhealthy' } : undefined;
}

/** Leader: why a learner cannot be promoted; undefined if it can. */
export function mayPromote(replica: Replica, id: NodeId): Refusal | undefined {
  const { configuration, progress, log } = replica.raft.inspect;
  if (replica.cluster.member(id) === undefined) {
    return { refused: 'memberNotFound' };
  }
  if (!configuration.learners.includes(id)) {
    return { refused: 'memberNotLearner' };
  }
  const match = progress.get(id)?.match ?? 0;
  return match < READY_FRACTION * log.committed ? { refused: 'learnerNotReady' } : undefined;
}

/** What etcd logs when one of these checks refuses an operation; undefined for any other refusal. */
export function rejectionMessage(operation: string, { refused, detail }: Refusal): string | undefined {
  if (refused === 'learnerNotReady') {
    return 'rejecting promote learner: learner is not ready';
  }
  if (refused === 'notEnoughStarted') {
    return `rejecting member ${operation} request; not enough healthy members`;
  }
  if (refused !== 'unhealthy') {
    return undefined;
  }
  const reason = detail ?? 'local member has not been connected to all peers, reconfigure breaks active quorum';
  return `rejecting member ${operation} request; ${reason}`;
}

function countVoters(replica: Replica): {
  readonly voters: number;
  readonly started: number;
  readonly connected: number;
} {
  const voters = votersOf(replica.raft.inspect.configuration);
  return {
    voters: voters.length,
    started: voters.filter((id) => hasStarted(replica, id)).length,
    connected: voters.filter((id) => isConnected(replica, id)).length,
  };
}

function hasStarted(replica: Replica, id: NodeId): boolean {
  return (replica.cluster.member(id)?.clientUrls.length ?? 0) > 0;
}

function isConnected(replica: Replica, id: NodeId): boolean {
  return id === replica.options.memberId || replica.raft.inspect.connected.has(id);
}
