import type { NodeId } from '../raft/types.ts';
import { ClusterState } from '../replica/cluster-state.ts';
import { recoveredClusterId } from '../replica/identity.ts';
import { CorruptFile } from '../wal/disk.ts';
import type { OperatorMachine } from './machine.ts';
import { countKeys, type MemberData, readMemberData } from './member-data.ts';
import type { OperationOf } from './operations.ts';
import { restoreMember } from './restore.ts';
import { salvageMemberData } from './salvage.ts';

/** Summarizes a data directory, so that an operator can choose the member to recover from. */
export async function inspectMember(machine: OperatorMachine, operation: OperationOf<'inspect'>): Promise<object> {
  const data = await readSurvivor(machine, operation);
  if (data === undefined) {
    return { empty: true };
  }
  const { identity, cluster, mvcc, term, index, damage } = data;
  const members = cluster.members.map(({ id, name, clientUrls }) => ({ id: id.toString(16), name, clientUrls }));
  return {
    member: cluster.member(identity.memberId as NodeId)?.name ?? '',
    id: identity.memberId.toString(16),
    members,
    term,
    index,
    revision: mvcc.revision,
    keys: countKeys(mvcc),
    damage,
  };
}

/** `damage` says why the data may lack acknowledged writes. */
async function readSurvivor(
  machine: OperatorMachine,
  { dataDir, acceptsDataLoss }: OperationOf<'inspect' | 'recover'>,
): Promise<(MemberData & { readonly damage?: string }) | undefined> {
  try {
    return await readMemberData(machine, dataDir);
  } catch (error) {
    if (!(error instanceof CorruptFile) || acceptsDataLoss !== true) {
      throw error;
    }
    const disk = await machine.openDataDir(dataDir);
    return disk === undefined ? undefined : { ...(await salvageMemberData(disk)), damage: error.damage };
  }
}

/**
 * Turns a member that has lost its quorum for good into a single-member cluster, like etcd's --force-new-cluster. The
 * revision is bumped and compacted, so that clients relist. The new cluster ID locks out former members.
 */
export async function recoverAlone(machine: OperatorMachine, operation: OperationOf<'recover'>): Promise<object> {
  const unlock = await machine.lockDataDir(operation.dataDir);
  try {
    // Remove the leftovers of an interrupted attempt.
    await machine.removeDataDir(operation.draft);
    return await writeRecoveredMember(machine, operation);
  } finally {
    await unlock();
  }
}

async function writeRecoveredMember(machine: OperatorMachine, operation: OperationOf<'recover'>): Promise<object> {
  const { dataDir, draft, bumpRevisions } = operation;
  const data = await readSurvivor(machine, operation);
  const own = data?.cluster.member(data.identity.memberId as NodeId);
  if (data === undefined || own === undefined) {
    throw new Error(`Cannot recover from ${dataDir}: no member is in it`);
  }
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
