import { rm } from 'node:fs/promises';
import type { NodeId } from '../raft/types.ts';
import { ClusterState } from '../replica/cluster-state.ts';
import { recoveredClusterId } from '../replica/identity.ts';
import { lockDirectory } from '../wal/data-lock.ts';
import { countKeys, readMemberData } from './member-data.ts';
import type { OperationOf } from './operations.ts';
import { restoreMember } from './restore.ts';

/** Summarizes a data directory, so that an operator can choose the member to recover from. */
export async function inspectMember({ dataDir }: OperationOf<'inspect'>): Promise<object> {
  const data = await readMemberData(dataDir);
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
export async function recoverAlone({ dataDir, bumpRevisions, draft }: OperationOf<'recover'>): Promise<object> {
  const unlock = await lockDirectory(dataDir, process.pid);
  try {
    // Remove the leftovers of an interrupted attempt.
    await rm(draft, { recursive: true, force: true });
    return await writeRecoveredMember(dataDir, draft, bumpRevisions);
  } finally {
    await unlock();
  }
}

async function writeRecoveredMember(dataDir: string, draft: string, bumpRevisions: number): Promise<object> {
  const data = await readMemberData(dataDir);
  const own = data?.cluster.member(data.identity.memberId as NodeId);
  if (data === undefined || own === undefined) throw new Error(`Cannot recover from ${dataDir}: no member is in it`);
  const { mvcc, cluster, identity } = data;
  mvcc.bumpRevision(bumpRevisions);
  const { revision } = mvcc;
  await restoreMember(mvcc, draft, {
    identity: { memberId: own.id, clusterId: recoveredClusterId(identity.clusterId, revision) },
    cluster: new ClusterState(cluster.token, [own]),
  });
  return { revision, keys: countKeys(mvcc) };
}
