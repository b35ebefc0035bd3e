import type { NodeId } from '../raft/types.ts';
import { ClusterState } from '../replica/cluster-state.ts';
import type { ReplicaOptions, ReplicaParts } from '../replica/options.ts';
import { recoverMember } from '../replica/recovery.ts';
import { Replica } from '../replica/replica.ts';
import { ForeignData } from '../wal/recovery.ts';
import { SimulatedSlabFiles } from './simulated-slab-files.ts';

/**
 * Starts a member with a given identity. A real server derives its identity from flags. A sole voter leads at once.
 * @param options includes the voters of a new cluster
 * @throws CorruptFile, ForeignData, or the disk's error
 */
export async function startReplica(
  options: ReplicaOptions & { readonly voters: readonly NodeId[] },
  parts: ReplicaParts,
): Promise<Replica> {
  const { clusterId, memberId, voters } = options;
  const named = voters.map((id) => ({ id, name: `member-${id}`, peerUrls: [], clientUrls: [] }));
  const bootstrap = { identity: { clusterId, memberId }, cluster: new ClusterState('', named) };
  const files = parts.files ?? new SimulatedSlabFiles();
  const recovered = await recoverMember(parts.disk, () => bootstrap, parts.logger, files);
  const { identity } = recovered;
  if (identity.clusterId !== clusterId || identity.memberId !== memberId) {
    throw new ForeignData(`Cannot use ${parts.disk.path}: it belongs to member ${identity.memberId}`);
  }
  return Replica.resume({ firstElectionMsMax: 0, ...options }, { ...parts, files }, recovered);
}
