// Local volumes on block devices. The file system is mounted once for the node (upstream's global mount) and
// bind-mounted into each pod's directory. Its users are found in the kernel's mount table.

import { rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { CommandError, type RunCommand } from '../host/commands.ts';
import { namesIn } from '../host/files.ts';
import { mountsBelow, mountTable, unmount } from './mount/mounts.ts';
import { podPaths, podsRoot } from './mount/paths.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** Formatting a large disk takes minutes. */
const FORMAT_MS_MAX = 600_000;
const FS_TYPE_DEFAULT = 'ext4';

export interface DeviceVolume {
  readonly name: string;
  readonly device: string;
  readonly fsType: string | undefined;
  readonly mountOptions: readonly string[];
}

const globalFolder = (rootDirectory: string): string =>
  join(rootDirectory, 'plugins/kubernetes.io/local-volume/mounts');

/** @returns the pod's mount point */
export async function mountDevice(
  run: RunCommand,
  rootDirectory: string,
  podUid: string,
  { name, device, fsType = FS_TYPE_DEFAULT, mountOptions }: DeviceVolume,
): Promise<string> {
  const shared = join(globalFolder(rootDirectory), name);
  await makeFolders(shared, 0o750);
  if (!(await mountsBelow(shared)).includes(shared)) {
    const present = await fileSystemOn(run, device);
    if (present === undefined) {
      await format(run, device, fsType);
    }
    const options = ['defaults', ...mountOptions].join();
    await run('mount', ['-t', present ?? fsType, '-o', options, device, shared]);
  }
  const own = podPaths(rootDirectory, podUid).volume('local-volume', name);
  await makeFolders(own, 0o750);
  if (!(await mountsBelow(own)).includes(own)) {
    await run('mount', ['--bind', shared, own]);
  }
  return own;
}

/** Unmounts the devices that no pod uses. */
export async function releaseDevices(run: RunCommand, rootDirectory: string): Promise<void> {
  const folder = globalFolder(rootDirectory);
  const names = (await namesIn(folder)).filter((name) => !name.startsWith('.'));
  if (names.length === 0) {
    return;
  }
  const table = await mountTable();
  const pods = `${podsRoot(rootDirectory)}/`;
  for (const name of names) {
    const shared = join(folder, name);
    const device = table.find(({ point }) => point === shared)?.device;
    if (device !== undefined) {
      if (table.some((entry) => entry.device === device && entry.point.startsWith(pods))) {
        continue;
      }
      await unmount(run, shared);
    }
    await rmdir(shared);
  }
}

/** The device's file system type; undefined if it is blank. */
async function fileSystemOn(run: RunCommand, device: string): Promise<string | undefined> {
  try {
    const found = await run('blkid', ['-p', '-s', 'TYPE', '-s', 'PTTYPE', '-o', 'export', device]);
    const type = /^TYPE=(.+)$/m.exec(found)?.[1];
    if (type !== undefined) {
      return type;
    }
  } catch (error) {
    // Exit code 2 means that blkid found no signature.
    if (error instanceof CommandError && error.message.includes('(exit code 2)')) {
      return undefined;
    }
    throw error;
  }
  throw new VolumeError(`device ${device} holds data that is not a file system and will not be formatted`);
}

async function format(run: RunCommand, device: string, fsType: string): Promise<void> {
  const options = fsType.startsWith('ext') ? ['-F', '-m0'] : [];
  await run(`mkfs.${fsType}`, [...options, device], { timeoutMs: FORMAT_MS_MAX });
}
