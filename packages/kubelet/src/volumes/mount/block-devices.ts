// Where upstream keeps block volumes. A link in the pod's directory names each. The official kubelet also bind-mounts the
// device on a file for each pod, and holds that open with a loop device. Whichever kubelet releases the volume undoes that.
// Upstream: pkg/volume/util/util.go, MapBlockVolume, and pkg/volume/csi/csi_block.go.

import { readFile, rm, rmdir, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import type { RunCommand } from '../../host/commands.ts';
import { unlessMissing } from '../../host/errors.ts';
import { namesIn } from '../../host/files.ts';
import { unmountBelow } from './mounts.ts';

export const CSI_DEVICES_FOLDER = 'plugins/kubernetes.io/csi/volumeDevices';
const LOCAL_DEVICES_FOLDER = 'plugins/kubernetes.io~local-volume/volumeDevices';

export async function linkDevice(device: string, link: string): Promise<void> {
  await makeFolders(dirname(link), 0o750);
  await symlink(device, link).catch((error: unknown) => {
    if (!hasCode(error, 'EEXIST')) {
      throw error;
    }
  });
}

/** Undoes what the official kubelet has mapped for a pod. Until then no driver can release the device. */
export async function unmapDevices(run: RunCommand, rootDirectory: string, podUid: string): Promise<void> {
  const csi = join(rootDirectory, CSI_DEVICES_FOLDER);
  const local = join(rootDirectory, LOCAL_DEVICES_FOLDER);
  const folders = [
    ...(await namesIn(csi)).map((name) => join(csi, name, 'dev')),
    ...(await namesIn(local)).map((name) => join(local, name)),
  ];
  for (const folder of folders) {
    if (!(await namesIn(folder)).includes(podUid)) {
      continue;
    }
    const file = join(folder, podUid);
    for (const loop of await loopDevicesOf(file)) {
      await run('losetup', ['-d', loop]);
    }
    await unmountBelow(run, file);
    await rm(file);
    await removeIfEmpty(folder);
  }
}

async function loopDevicesOf(file: string): Promise<readonly string[]> {
  const found: string[] = [];
  for (const name of await namesIn('/sys/block')) {
    if (!name.startsWith('loop')) {
      continue;
    }
    const backing = await readFile(`/sys/block/${name}/loop/backing_file`, 'utf8').catch(unlessMissing);
    if (backing?.replace(/( \(deleted\))?\n$/, '') === file) {
      found.push(`/dev/${name}`);
    }
  }
  return found;
}

/** @returns whether the folder is gone */
export async function removeIfEmpty(folder: string): Promise<boolean> {
  try {
    await rmdir(folder);
  } catch (error) {
    if (hasCode(error, 'ENOTEMPTY')) {
      return false;
    }
    unlessMissing(error);
  }
  return true;
}
