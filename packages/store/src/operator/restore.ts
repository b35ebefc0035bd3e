import type { Mvcc } from '../mvcc/mvcc.ts';
import { SnapshotSource } from '../mvcc/snapshot.ts';
import { type LogIndex, NO_MEMBER, type SnapshotMeta, type Term, votersOnly } from '../raft/types.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import type { State } from '../replica/snapshots.ts';
import { clusterChunk } from '../replica/state-chunks.ts';
import type { Disk } from '../wal/disk.ts';
import { recover } from '../wal/recovery.ts';
import { SnapshotWriter } from '../wal/snapshot-file.ts';
import { Wal } from '../wal/wal.ts';

const CHUNK_BYTES = 512 << 10;
/** Every restored member starts as if a leader had sent it a snapshot at this index and term. */
const FIRST_INDEX = 1 as LogIndex;
const FIRST_TERM = 1 as Term;

/** Fills the empty data directory of a new cluster's member that starts with the given state. */
export async function restoreMember(mvcc: Mvcc, disk: Disk, { identity, cluster }: Bootstrap): Promise<void> {
  const configuration = votersOnly(cluster.initialMembers.map(({ id }) => id));
  const meta: SnapshotMeta = { index: FIRST_INDEX, term: FIRST_TERM, configuration };
  await writeState(new SnapshotWriter(disk, identity, meta), { mvcc, cluster });
  const wal = await Wal.open(disk, identity, await recover(disk, identity));
  await wal.append({
    hardState: { term: FIRST_TERM, vote: NO_MEMBER, commit: FIRST_INDEX },
    entries: [],
    install: meta,
  });
  await wal.close();
}

/** Writes and publishes the snapshot of a state that does not change meanwhile. */
export async function writeState(writer: SnapshotWriter, { mvcc, cluster }: State): Promise<void> {
  await writer.write(clusterChunk(cluster));
  using source = new SnapshotSource(mvcc);
  for (let chunk = source.next(CHUNK_BYTES); chunk !== undefined; chunk = source.next(CHUNK_BYTES)) {
    await writer.write(chunk);
  }
  await writer.finish();
}
