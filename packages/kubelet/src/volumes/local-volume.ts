// PersistentVolumes that are a directory or a device of this node.

import { stat } from 'node:fs/promises';
import type { PersistentVolume, Stored } from '@wherry/api';
import { makeFolders } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import type { RunCommand } from '../host/commands.ts';
import { namesIn } from '../host/files.ts';
import type { DeviceVolume } from './device-mounts.ts';
import { hostPath, mayBeMissing } from './host-path.ts';
import { files, type HostVolume } from './mount/host-volume.ts';
import { mountsBelow } from './mount/mounts.ts';
import { podPaths, podsRoot } from './mount/paths.ts';
import type { Located } from './node-files.ts';
import { VolumeError } from './plan/volume-payload.ts';
import { IN_USE_BY_ANOTHER_POD } from './plan/volume-use.ts';

/** Each method returns the mount point. */
interface Mounter {
  /** As upstream, a directory is also mounted if it has no mount options. */
  readonly bindsAll?: boolean;
  device(device: DeviceVolume): Promise<string>;
  directory(path: string, mountOptions: readonly string[]): Promise<string>;
}

/**
 * Undefined if the PersistentVolume is neither `local` nor `hostPath`.
 * @param located where its path is on this machine
 */
export async function localVolume(
  { metadata, spec }: Stored<PersistentVolume>,
  asksReadOnly: boolean,
  mount: Mounter,
  located?: Located,
): Promise<HostVolume | undefined> {
  const named = spec?.local?.path ?? spec?.hostPath?.path;
  if (named === undefined) {
    return undefined;
  }
  const path = located?.path ?? named;
  const readOnly = asksReadOnly || located?.readOnly === true;
  if (spec?.hostPath !== undefined) {
    await hostPath(spec.hostPath, path);
  }
  // Like a pod's own hostPath, it need not exist: the runtime creates a directory.
  if (spec?.hostPath !== undefined && spec.volumeMode !== 'Block') {
    return { ...located, ...files(path, readOnly), relabel: false, mayBeMissing: mayBeMissing(spec.hostPath) };
  }
  const stats = await stat(path).catch((error: unknown) => {
    if (!hasCode(error, 'ENOENT')) {
      throw error;
    }
    throw new VolumeError(`path "${named}" does not exist`, { cause: error });
  });
  if (spec?.volumeMode === 'Block') {
    if (stats.isBlockDevice()) {
      return { path, kind: 'device', readOnly };
    }
    throw new VolumeError(`path "${named}" is not a block device`);
  }
  const { mountOptions = [] } = spec ?? {};
  const isReadOnly = readOnly || mountOptions.includes('ro');
  const at = (point: string): HostVolume => ({ ...files(point, isReadOnly), relabel: !isReadOnly });
  if (stats.isBlockDevice()) {
    return at(await mount.device({ name: metadata.name, device: path, fsType: spec?.local?.fsType, mountOptions }));
  }
  if (!stats.isDirectory()) {
    throw new VolumeError('only directory and block device are supported');
  }
  // A mount of the machine's folder would be writable in the pod's directory, whatever the container gets.
  const isBound = located?.isSystem !== true && (mountOptions.length > 0 || mount.bindsAll === true);
  return { ...located, ...at(isBound ? await mount.directory(path, mountOptions) : path) };
}

/**
 * Gives a ReadWriteOncePod volume to a pod. The pod's folder for the volume records that, also for a later kubelet.
 * @throws VolumeError while another pod has it
 */
export async function reserveForPod(rootDirectory: string, podUid: string, name: string): Promise<void> {
  const folderOf = (uid: string, volume: string) => podPaths(rootDirectory, uid).volume('local-volume', volume);
  const hasVolume = async (uid: string) => (await namesIn(folderOf(uid, ''))).includes(name);
  if (await hasVolume(podUid)) {
    return;
  }
  for (const uid of await namesIn(podsRoot(rootDirectory))) {
    if (await hasVolume(uid)) {
      throw new VolumeError(IN_USE_BY_ANOTHER_POD);
    }
  }
  await makeFolders(folderOf(podUid, name), 0o750);
}

/** A bind mount takes options only by a remount. */
export async function bindWithOptions(
  run: RunCommand,
  path: string,
  options: readonly string[],
  target: string,
): Promise<string> {
  await makeFolders(target, 0o750);
  if (!(await mountsBelow(target)).includes(target)) {
    await run('mount', ['--bind', path, target]);
  }
  if (options.length > 0) {
    await run('mount', ['-o', ['remount', 'bind', ...options].join(), target]);
  }
  return target;
}
