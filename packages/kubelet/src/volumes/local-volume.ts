// PersistentVolumes that are a directory or a device of this node.
import { stat } from 'node:fs/promises';
import type { PersistentVolume } from '@wherry/api';
import type { DeviceVolume } from './device-mounts.ts';
import { hostPath } from './host-path.ts';
import { files, type HostVolume } from './mount/host-volume.ts';
import { VolumeError } from './plan/volume-payload.ts';

/**
 * undefined if the volume is of another kind.
 * @param mount mounts the file system of a device
 */
export async function localVolume(
  { metadata, spec }: PersistentVolume,
  readOnly: boolean,
  mount: (device: DeviceVolume) => Promise<string>,
): Promise<HostVolume | undefined> {
  const path = spec?.local?.path ?? (spec?.hostPath === undefined ? undefined : await hostPath(spec.hostPath));
  if (path === undefined) return undefined;
  const facts = await stat(path).catch((error: unknown) => {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT')) throw error;
    throw new VolumeError(`path "${path}" does not exist`, { cause: error });
  });
  if (spec?.volumeMode === 'Block') {
    if (facts.isBlockDevice()) return { path, kind: 'device', readOnly };
    throw new VolumeError(`path "${path}" is no block device`);
  }
  const relabel = spec?.local !== undefined && !readOnly;
  if (!facts.isBlockDevice()) return { ...files(path, readOnly), relabel };
  const { fsType } = spec?.local ?? {};
  const { mountOptions = [] } = spec ?? {};
  const mounted = await mount({ name: metadata?.name ?? '', device: path, fsType, mountOptions });
  return { ...files(mounted, readOnly), relabel };
}
