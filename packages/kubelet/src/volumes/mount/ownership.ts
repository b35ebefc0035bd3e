// Applies a pod's fsGroup to the files of a volume.
// Upstream: pkg/volume/volume_linux.go.
import { constants } from 'node:fs';
import { chmod, chown, lchown, open, opendir, stat } from 'node:fs/promises';
import type { PodSecurityContext } from '@wherry/api';
import type { Logger } from '@wherry/daemon';
import type { RunCommand } from '../../host/commands.ts';
import { assertResponsive } from './network-filesystem.ts';
import { OPEN_PATH } from './sub-path.ts';

const GROUP_READS = 0o440;
const GROUP_WRITES = 0o660;
/** Directories also get the execute bits and setgid. */
const GROUP_ENTERS = 0o2110;

export interface OwnershipOptions {
  readonly group: number;
  /** `OnRootMismatch` skips the walk if the volume's root already has the right group and mode. */
  readonly policy: NonNullable<PodSecurityContext['fsGroupChangePolicy']> | undefined;
  readonly readOnly: boolean;
  readonly logger: Logger;
}

/** The group gets ownership of every file and read access, and write access unless the volume is read-only. */
export async function applyFsGroup(run: RunCommand, path: string, options: OwnershipOptions): Promise<void> {
  await assertResponsive(run, [path]);
  const access = options.readOnly ? GROUP_READS : GROUP_WRITES;
  if (options.policy === 'OnRootMismatch' && (await hasOwnership(path, options.group, access))) {
    return;
  }
  // As upstream, a file that cannot be changed does not fail the mount: a file server may refuse root.
  let failures = 0;
  let err: unknown;
  await changeOwnership(path, options.group, access, (error) => {
    failures++;
    err ??= error;
  });
  if (failures > 0) {
    options.logger.warn({ err, path, failures }, 'cannot apply fsGroup to some files of a volume');
  }
}

async function hasOwnership(path: string, group: number, access: number): Promise<boolean> {
  const { gid, mode } = await stat(path);
  const wanted = access | GROUP_ENTERS;
  return gid === group && (mode & wanted) === wanted;
}

/**
 * Works on open file descriptors, because a pod that already has the volume could replace a checked path with a
 * symlink.
 */
async function changeOwnership(
  path: string,
  group: number,
  access: number,
  onError: (error: unknown) => void,
): Promise<void> {
  await using file = await open(path, OPEN_PATH | constants.O_NOFOLLOW);
  const stats = await file.stat();
  // A symlink has no mode, and its target may be outside the volume.
  if (stats.isSymbolicLink()) {
    return await lchown(path, stats.uid, group);
  }
  const opened = `/proc/self/fd/${file.fd}`;
  const isFolder = stats.isDirectory();
  if (isFolder) {
    for await (const entry of await opendir(opened)) {
      await changeOwnership(`${opened}/${entry.name}`, group, access, onError).catch(onError);
    }
  }
  await chown(opened, stats.uid, group).catch(onError);
  await chmod(opened, (stats.mode & 0o7777) | access | (isFolder ? GROUP_ENTERS : 0)).catch(onError);
}
