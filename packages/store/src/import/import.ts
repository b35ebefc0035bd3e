// Replaces the files that `etcdutl snapshot restore` wrote with the store's own. One rename, that of etcd's `snap` into
// `etcd-import`, commits the import. A member that is killed before it imports again, and one that is killed after it
// only removes the rest.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from '@wherry/daemon';
import { ETCD_SNAP, ETCD_WAL, IMPORT, isOwnFile } from '../directory/contents.ts';
import { ETCD_GUARD, guardAgainstEtcd } from '../directory/etcd-guard.ts';
import { readMemberData } from '../operator/member-data.ts';
import { restoreMember } from '../operator/restore.ts';
import type { ClusterFlags } from '../replica/identity.ts';
import type { Disk } from '../wal/disk.ts';
import { readRestoredDirectory } from './restored-directory.ts';

/**
 * The caller holds the lock.
 * @param disk the directory `member`
 * @throws Error that says why the directory cannot be imported; etcd's files are then unchanged
 */
export async function importRestored(disk: Disk, flags: ClusterFlags, logger: Logger): Promise<void> {
  const restored = await readRestoredDirectory(flags);
  await undoImport(disk);
  try {
    await mkdir(join(disk.path, IMPORT), { mode: 0o700 });
    await disk.syncDirectory();
    await restoreMember(restored.mvcc, disk, restored);
    // etcd's files go only once the new ones have been read back.
    await readMemberData({ openDataDir: async () => disk }, flags.dataDir);
    // After the commit etcd would find no data.
    await guardAgainstEtcd(disk);
  } catch (cause) {
    await undoImport(disk);
    throw new Error(`Cannot import etcd's data in ${flags.dataDir}, which is unchanged`, { cause });
  }
  await disk.rename(ETCD_SNAP, join(IMPORT, ETCD_SNAP));
  await finishImport(disk);
  const members = restored.cluster.members.map(({ name }) => name);
  logger.info({ revision: restored.mvcc.revision, members }, 'imported the data that etcdutl restored');
}

/** Removes etcd's files after the commit. */
export async function finishImport(disk: Disk): Promise<void> {
  await disk.syncDirectory();
  await removeDurably(disk, ETCD_WAL);
  await removeDurably(disk, IMPORT);
}

/** No client has seen these files: a member serves only once `etcd-import` is gone. */
async function undoImport(disk: Disk): Promise<void> {
  await removeDurably(disk, ETCD_GUARD);
  for (const name of await disk.list()) {
    if (isOwnFile(name)) {
      await removeDurably(disk, name);
    }
  }
  await removeDurably(disk, IMPORT);
}

async function removeDurably(disk: Disk, name: string): Promise<void> {
  await rm(join(disk.path, name), { recursive: true, force: true });
  await disk.syncDirectory();
}
