import { Mvcc } from '../mvcc/mvcc.ts';
import type { LogIndex, Term } from '../raft/types.ts';
import { ClusterState } from '../replica/cluster-state.ts';
import { entriesAfter, readSnapshot } from '../replica/recovery.ts';
import { CorruptFile, type Disk } from '../wal/disk.ts';
import { readLogEnd } from '../wal/log-end.ts';
import { readUndamagedLog, type WalIdentity } from '../wal/recovery.ts';
import { applyWholeLog, type MemberData } from './member-data.ts';

/**
 * Reads what is left in a damaged directory, without changing it: the snapshot if it is whole, and the log up to its
 * first damage. That is a state which the member once had.
 * @throws Error if no such state is left
 */
export async function salvageMemberData(disk: Disk): Promise<MemberData> {
  const log = await readUndamagedLog(disk);
  const stored = await readSnapshot(disk, log.identity, undefined).catch((error: unknown) => {
    if (error instanceof CorruptFile) {
      return undefined;
    }
    throw error;
  });
  const snapshot = stored?.meta ?? { index: 0 as LogIndex, term: 0 as Term };
  const entries = entriesAfter(snapshot, log) ?? [];
  const cluster = stored?.cluster ?? (log.genesis === undefined ? undefined : ClusterState.decode(log.genesis));
  const identity = log.identity ?? (await ownerWithoutLog(disk, cluster));
  if (cluster === undefined || identity === undefined || (stored === undefined && entries.length === 0)) {
    throw new Error(
      `Nothing is left in ${disk.path}, which has neither a whole snapshot nor the beginning of its log. ` +
        'Restore a backup, or move the directory away to start without data',
    );
  }
  return applyWholeLog({ identity, cluster, mvcc: stored?.mvcc ?? new Mvcc(), persisted: { snapshot, entries } });
}

async function ownerWithoutLog(disk: Disk, cluster: ClusterState | undefined): Promise<WalIdentity | undefined> {
  const end = await readLogEnd(disk);
  if (typeof end !== 'string') {
    return { clusterId: end.clusterId, memberId: end.memberId };
  }
  const [sole, other] = cluster?.members ?? [];
  // A recovery only derives the next cluster ID from this one.
  return sole !== undefined && other === undefined ? { clusterId: sole.id, memberId: sole.id } : undefined;
}
