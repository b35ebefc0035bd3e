import type { NodeId } from '../raft/types.ts';
import { ClusterState } from '../replica/cluster-state.ts';
import { recoveredClusterId } from '../replica/identity.ts';
import type { OperatorMachine } from './machine.ts';
import { countKeys, readMemberData } from './member-data.ts';
import type { OperationOf } from './operations.ts';
import { restoreMember } from './restore.ts';

/** Summarizes a data directory, so that an operator can choose the member to recover from. */
export async function inspectMember(machine: OperatorMachine, { dataDir }: OperationOf<'inspect'>): Promise<object> {
  const data = await readMemberData(machine, dataDir);
  if (data === undefined) return { empty: true };
  const { identity, cluster, mvcc, term, index } = data;
  const members = cluster.members.map(({ id, name, clientUrls }) => ({ id: id.toString(16), name, clientUrls }));
  return {
    member: cluster.member(identity.memberId as NodeId)?.name ?? '',
    id: identity.memberId.toString(16),
    members,
    term,
    index,
    revision: mvcc.revision,
    keys: countKeys(mvcc),
  };
}

/**
 * Turns a member that has lost its quorum for good into a single-member cluster, like etcd's --force-new-cluster. The
 * revision is bumped and compacted, so that clients relist. The new cluster ID locks out former members.
 */
export async function recoverAlone(
  machine: OperatorMachine,
  { dataDir, bumpRevisions, draft }: OperationOf<'recover'>,
): Promise<object> {
  const unlock = await machine.lockDataDir(dataDir);
  try {
    // Remove the leftovers of an interrupted attempt.
    await machine.removeDataDir(draft);
    return await writeRecoveredMember(machine, dataDir, draft, bumpRevisions);
  } finally {
    await unlock();
  }
}

async function writeRecoveredMember(
  machine: OperatorMachine,
  dataDir: string,
  draft: string,
  bumpRevisions: number,
): Promise<object> {
  const data = await readMemberData(machine, dataDir);
  const own = data?.cluster.member(data.identity.memberId as NodeId);
  if (data === undefined || own === undefined) throw new Error(`Cannot recover from ${dataDir}: no member is in it`);
  const { mvcc, cluster, identity } = data;
  mvcc.bumpRevision(bumpRevisions);
  const { revision } = mvcc;
  const bootstrap = {
    identity: { memberId: own.id, clusterId: recoveredClusterId(identity.clusterId, revision) },
    cluster: new ClusterState(cluster.token, [own]),
  };
  await machine.createDataDir(draft, (disk) => restoreMember(mvcc, disk, bootstrap));
  return { revision, keys: countKeys(mvcc) };
}
