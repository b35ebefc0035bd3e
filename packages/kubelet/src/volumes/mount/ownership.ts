// Gives a volume's files to a pod's group (fsGroup).
import { constants } from 'node:fs';
import { chmod, chown, lchown, open, opendir, stat } from 'node:fs/promises';
import type { PodSecurityContext } from '@wherry/api';
import type { RunCommand } from '../../host/commands.ts';
import { mustAnswer } from './network-filesystem.ts';
import { openPath } from './sub-path.ts';

const groupReads = 0o440;
const groupWrites = 0o660;
/** Directories can be entered, and hand their group on. */
const groupEnters = 0o2110;

export interface GroupWish {
  readonly group: number;
  /** `OnRootMismatch` spares large volumes the walk when their top is right already. */
  readonly policy: NonNullable<PodSecurityContext['fsGroupChangePolicy']> | undefined;
  readonly readOnly: boolean;
}

/** As upstream: the group gets everything, may read and (unless the volume is read-only) write it. */
export async function giveToGroup(run: RunCommand, path: string, wish: GroupWish): Promise<void> {
  await mustAnswer(run, path);
  const access = wish.readOnly ? groupReads : groupWrites;
  if (wish.policy === 'OnRootMismatch' && (await isGivenTo(path, wish.group, access))) return;
  await give(path, wish.group, access);
}

async function isGivenTo(path: string, group: number, access: number): Promise<boolean> {
  const { gid, mode } = await stat(path);
  const wanted = access | groupEnters;
  return gid === group && (mode & wanted) === wanted;
}

/** Works on opened files: pods that have the volume already may put a link in place of anything that was looked at. */
async function give(path: string, group: number, access: number): Promise<void> {
  const file = await open(path, openPath | constants.O_NOFOLLOW);
  try {
    const facts = await file.stat();
    // A link has no mode of its own, and what it leads to may be anybody's.
    if (facts.isSymbolicLink()) return await lchown(path, facts.uid, group);
    const opened = `/proc/self/fd/${file.fd}`;
    const isFolder = facts.isDirectory();
    if (isFolder) {
      for await (const entry of await opendir(opened)) await give(`${opened}/${entry.name}`, group, access);
    }
    await chown(opened, facts.uid, group);
    await chmod(opened, (facts.mode & 0o7777) | access | (isFolder ? groupEnters : 0));
  } finally {
    await file.close();
  }
}
