import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { renameDurably } from '@wherry/daemon';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { SnapshotSource } from '../mvcc/snapshot.ts';
import { type LogIndex, NO_MEMBER, type SnapshotMeta, type Term, votersOnly } from '../raft/types.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import { clusterChunk } from '../replica/state-chunks.ts';
import { openRealDisk } from '../wal/real-disk.ts';
import { recover } from '../wal/recovery.ts';
import { SnapshotWriter } from '../wal/snapshot-file.ts';
import { Wal } from '../wal/wal.ts';

const CHUNK_BYTES = 512 << 10;
/** Every restored member starts as if a leader had sent it a snapshot at this index and term. */
const FIRST_INDEX = 1 as LogIndex;
const FIRST_TERM = 1 as Term;

/**
 * Atomically creates the data directory of a new cluster's member that starts with the given state.
 * @throws Error if the directory is not empty
 */
export async function restoreMember(mvcc: Mvcc, dataDir: string, bootstrap: Bootstrap): Promise<void> {
  if ((await listDirectory(dataDir)).length > 0) {
    throw new Error(`Cannot restore into ${dataDir}: it is not empty, and nothing in it may be lost`);
  }
  const draft = `${dataDir}.restoring`;
  await rm(draft, { recursive: true, force: true });
  try {
    await writeMember(mvcc, draft, bootstrap);
    await renameDurably(draft, dataDir);
  } catch (error) {
    // On a full disk, what was written would keep it full.
    await rm(draft, { recursive: true, force: true });
    throw error;
  }
}

async function writeMember(mvcc: Mvcc, draft: string, { identity, cluster }: Bootstrap): Promise<void> {
  await mkdir(draft, { recursive: true, mode: 0o700 });
  const disk = await openRealDisk(join(draft, 'member'));
  const configuration = votersOnly(cluster.initialMembers.map(({ id }) => id));
  const meta: SnapshotMeta = { index: FIRST_INDEX, term: FIRST_TERM, configuration };
  const writer = new SnapshotWriter(disk, identity, meta);
  await writer.write(clusterChunk(cluster));
  using source = new SnapshotSource(mvcc);
  for (let chunk = source.next(CHUNK_BYTES); chunk !== undefined; chunk = source.next(CHUNK_BYTES)) {
    await writer.write(chunk);
  }
  await writer.finish();
  const wal = await Wal.open(disk, identity, await recover(disk, identity));
  await wal.append({
    hardState: { term: FIRST_TERM, vote: NO_MEMBER, commit: FIRST_INDEX },
    entries: [],
    install: meta,
  });
  await wal.close();
}

async function listDirectory(path: string): Promise<readonly string[]> {
  try {
    return await readdir(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}
