import { createHash } from 'node:crypto';
import { writeAtomically } from '@wherry/daemon';
import { ByteReader } from '@wherry/formats';
import { CHECKSUM_BYTES } from '../etcd/bolt/backup.ts';
import { CallFailed, type GrpcChannel } from '../etcd/client/channel.ts';
import { nothing, snapshotResponse } from '../etcd/protocol/codecs.ts';
import { BackupFile } from './backup-file.ts';
import { clusterRevision, mostCurrentMember } from './cluster-operations.ts';

const CATCH_UP_MS_MAX = 5_000;

/**
 * Saves a snapshot that has every acknowledged write. A member serves its snapshot from local state, so a linearizable
 * read comes first. If that fails, as without a majority, the backup is still saved, with `mayBeStale`.
 */
export async function saveSnapshot(clients: readonly GrpcChannel[], file: string): Promise<object> {
  const client = await mostCurrentMember(clients);
  const mayBeStale = !(await catchesUp(client));
  return { ...(await download(client, file)), mayBeStale };
}

async function catchesUp(client: GrpcChannel): Promise<boolean> {
  const timeout = AbortSignal.timeout(CATCH_UP_MS_MAX);
  try {
    await clusterRevision(client, timeout);
    return true;
  } catch (error) {
    if (error instanceof CallFailed || timeout.aborted) return false;
    throw error;
  }
}

/** The file gets its name only once it is verified. */
async function download(client: GrpcChannel, file: string): Promise<object> {
  let sizeBytes = 0;
  let revision = 0;
  await writeAtomically(file, async (draft) => {
    const hash = createHash('sha256');
    let tail: Buffer = Buffer.alloc(0);
    await client.stream('Maintenance/Snapshot', nothing, {}, async (message) => {
      const part = snapshotResponse.read(new ByteReader(message));
      revision = part.revision;
      const bytes = Buffer.concat([tail, part.blob]);
      // The last bytes are the checksum of everything before them.
      const kept = Math.min(CHECKSUM_BYTES, bytes.length);
      hash.update(bytes.subarray(0, bytes.length - kept));
      tail = bytes.subarray(bytes.length - kept);
      await draft.writeFile(part.blob);
      sizeBytes += part.blob.length;
    });
    if (!hash.digest().equals(tail)) throw new Error('what arrived is not what its checksum says');
  });
  if (revision !== 0) return { file, revision, sizeBytes };
  // etcd 3.4 sends no revision with a snapshot.
  await using backup = await BackupFile.open(file, false);
  return { file, revision: (await backup.status()).revision, sizeBytes };
}
