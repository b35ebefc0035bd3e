// etcd does not know the store's files, and would serve an empty cluster beside them. Before it serves, it tests
// whether it can write to `member`, by creating the file `.touch` there. A directory of that name fails the test.
//
// A name beside `member` would not do: it would remain when `member` is moved away for a restore.
// Upstream: etcd, IsDirWriteable in client/pkg/fileutil/fileutil.go.
import { lstat, mkdir, open, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode, MalformedBytes } from '@wherry/formats';
import { KEY_BUCKET } from '../etcd/bolt/etcd-layout.ts';
import { BoltFile } from '../etcd/bolt/reader.ts';
import type { Disk } from '../wal/disk.ts';

export const ETCD_GUARD = '.touch';

/**
 * Makes etcd refuse the directory. One `mkdir` does so, so a crash leaves no part of it.
 * @param disk the directory `member`
 */
export async function guardAgainstEtcd(disk: Disk): Promise<void> {
  if (!(await isGuarded(disk.path))) {
    const path = join(disk.path, ETCD_GUARD);
    // An etcd that was killed during its test has left an empty file.
    await rm(path, { force: true });
    await mkdir(path, { mode: 0o700 });
  }
  await disk.syncDirectory();
}

export async function isGuarded(member: string): Promise<boolean> {
  try {
    return (await lstat(join(member, ETCD_GUARD))).isDirectory();
  } catch (error) {
    if (hasCode(error, 'ENOENT')) {
      return false;
    }
    throw error;
  }
}

/**
 * Whether etcd's directory `snap` has neither a snapshot nor a database with a key. etcd 3.4 and 3.5 create that, and
 * an empty WAL, before they make their test.
 */
export async function isWithoutData(snap: string): Promise<boolean> {
  if (!(await stat(snap)).isDirectory()) {
    return false;
  }
  const names = await readdir(snap);
  if (names.some((name) => name !== 'db')) {
    return false;
  }
  return names.length === 0 || (await hasNoKey(join(snap, 'db')));
}

async function hasNoKey(database: string): Promise<boolean> {
  await using file = await open(database, 'r');
  if ((await file.stat()).size === 0) {
    return true;
  }
  try {
    const bolt = await BoltFile.open(async (position, sizeBytes) => {
      const { buffer, bytesRead } = await file.read(Buffer.alloc(sizeBytes), { position });
      return buffer.subarray(0, bytesRead);
    });
    return (await bolt.items(KEY_BUCKET).next()).done === true;
  } catch (error) {
    // A damaged database may have keys.
    if (error instanceof MalformedBytes) {
      return false;
    }
    throw error;
  }
}
