// Upstream: etcd, server/etcdserver/bootstrap.go, bootstrapWALFromSnapshot.
import type { Logger } from '@wherry/daemon';
import { type LogIndex, NO_MEMBER, type NodeId, type Term, votersOnly } from '../raft/types.ts';
import type { RecoveredMember } from '../replica/recovery.ts';
import type { Disk } from '../wal/disk.ts';
import { ForeignData } from '../wal/recovery.ts';
import { removeOldSnapshots, SnapshotWriter } from '../wal/snapshot-file.ts';
import { applyWholeLog } from './member-data.ts';
import { writeState } from './restore.ts';

/**
 * --force-new-cluster: removes all other members without a quorum. The IDs and the revision stay. It writes a snapshot
 * that follows the log, so one rename makes the whole change.
 * @param recovered is closed; recover the directory again afterwards
 * @throws ForeignData if the data does not list this member
 */
export async function forceNewCluster(disk: Disk, recovered: RecoveredMember, logger: Logger): Promise<void> {
  const { wal, identity, persisted } = recovered;
  const self = identity.memberId as NodeId;
  try {
    const data = applyWholeLog(recovered);
    if (data.cluster.member(self) === undefined) {
      throw new ForeignData(
        `Cannot force a new cluster from ${disk.path}: member ${self.toString(16)} was removed, or has not received ` +
          'the log yet. Use the data of another member, or restore a backup',
      );
    }
    const others = data.cluster.members.map(({ id }) => id).filter((id) => id !== self);
    for (const id of others) {
      data.cluster.remove(id);
    }
    const term = (persisted.hardState.term + 1) as Term;
    await wal.append({ hardState: { ...persisted.hardState, term, vote: NO_MEMBER }, entries: [], install: undefined });
    const meta = { index: (data.index + 1) as LogIndex, term, configuration: votersOnly([self]) };
    await writeState(new SnapshotWriter(disk, identity, meta), data);
    await removeOldSnapshots(disk);
    const ids = { 'cluster-id': identity.clusterId.toString(16), 'local-member-id': self.toString(16) };
    logger.info({ ...ids, 'commit-index': meta.index }, 'forcing restart member');
    for (const id of others) {
      logger.info({ ...ids, 'removed-remote-peer-id': id.toString(16) }, 'removed member');
    }
  } finally {
    recovered.mvcc.discard();
    await wal.close();
  }
}
