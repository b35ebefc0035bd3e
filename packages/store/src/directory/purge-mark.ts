// etcd's manual repairs a diverged member by moving `member/snap` away. So under --etcd-membership the store keeps an empty
// directory of that name, and takes its absence as the request to replace the member's state with the leader's.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import type { Disk } from '../wal/disk.ts';
import { ETCD_SNAP } from './contents.ts';
import { ETCD_GUARD } from './etcd-guard.ts';

/** This marker tells a directory from which `snap` was moved from one that never had it. */
const HAD_SNAP = join(ETCD_GUARD, 'had-snap');

/** @param member the path of the directory `member` */
export const keepsSnap = (member: string): boolean => existsSync(join(member, HAD_SNAP));

export const isPurged = (member: string): boolean => keepsSnap(member) && !existsSync(join(member, ETCD_SNAP));

/** @param disk the directory `member`, with its guard against etcd */
export async function createSnap(disk: Disk): Promise<void> {
  for (const name of [ETCD_SNAP, HAD_SNAP]) {
    await makeFolders(join(disk.path, name), 0o700);
    await disk.syncDirectory();
  }
}
