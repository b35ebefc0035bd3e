import { ByteReader } from '@wherry/formats';
import { CHECKSUM_BYTES } from '../etcd/bolt/backup.ts';
import { CallFailed } from '../etcd/client/errors.ts';
import { nothing, snapshotResponse } from '../etcd/protocol/codecs.ts';
import { sha256 } from '../wal/checksums.ts';
import { BackupFile } from './backup-file.ts';
import { clusterRevision, mostCurrentMember } from './cluster-operations.ts';
import type { Channel, OperatorMachine } from './machine.ts';

const CATCH_UP_MS_MAX = 5_000;

/**
 * Saves a snapshot that has every acknowledged write. A member serves its snapshot from local state, so a linearizable
 * read comes first. If that fails, as without a majority, the backup is still saved, with `mayBeStale`.
 */
export async function saveSnapshot(
  machine: OperatorMachine,
  clients: readonly Channel[],
  file: string,
): Promise<object> {
  const client = await mostCurrentMember(clients);
  const mayBeStale = !(await catchesUp(client));
  return { ...(await download(machine, client, file)), mayBeStale };
}

async function catchesUp(client: Channel): Promise<boolean> {
  const timeout = client.timeout(CATCH_UP_MS_MAX);
  try {
    await clusterRevision(client, timeout);
    return true;
  } catch (error) {
    if (error instanceof CallFailed || timeout.aborted) {
      return false;
    }
    throw error;
  }
}

/** The file gets its name only once it is verified. */
async function download(machine: OperatorMachine, client: Channel, file: string): Promise<object> {
  let sizeBytes = 0;
  let revision = 0;
  await machine.createFile(file, async (append) => {
    const hash = sha256();
    let tail: Buffer = Buffer.alloc(0);
    await client.stream('Maintenance/Snapshot', nothing, {}, async (message) => {
      const part = snapshotResponse.read(new ByteReader(message));
      revision = part.revision;
      const bytes = Buffer.concat([tail, part.blob]);
      // The last bytes are the checksum of everything before them.
      const kept = Math.min(CHECKSUM_BYTES, bytes.length);
      hash.update(bytes.subarray(0, bytes.length - kept));
      tail = bytes.subarray(bytes.length - kept);
      await append(part.blob);
      sizeBytes += part.blob.length;
    });
    if (!hash.digest().equals(tail)) {
      throw new Error('what arrived is not what its checksum says');
    }
  });
  if (revision !== 0) {
    return { file, revision, sizeBytes };
  }
  // etcd 3.4 sends no revision with a snapshot.
  await using backup = await BackupFile.open(machine, file, false);
  return { file, revision: (await backup.status()).revision, sizeBytes };
}
