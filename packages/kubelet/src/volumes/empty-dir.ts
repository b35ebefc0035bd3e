// emptyDir volumes, on disk or on a tmpfs.
// Upstream: pkg/volume/emptydir/empty_dir.go.
import { chmod, chown, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type EmptyDirVolumeSource, type Pod, quantityValue } from '@wherry/api';
import { makeFolders } from '@wherry/daemon';
import { podCgroup } from '../cgroups/plan/pod-cgroup.ts';
import type { RunCommand } from '../host/commands.ts';
import { unlessMissing } from '../host/errors.ts';
import { mountsBelow, mountTmpfs } from './mount/mounts.ts';
import type { PodPaths } from './mount/paths.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** World-writable, as upstream. A tmpfs keeps the sticky bit that the kernel gives it. */
const OPEN_TO_ALL = 0o777;
const STICKY = 0o1000;
/** The setgid bit: new files inherit the pod's fsGroup. */
const SETGID = 0o2000;

/**
 * Creates the directory if it does not exist. Containers may change its mode and owner afterwards, and those are kept.
 */
export async function emptyDir(
  run: RunCommand,
  pod: Pod,
  { medium = '', sizeLimit }: EmptyDirVolumeSource,
  path: string,
  allocatableBytes: number,
): Promise<void> {
  const inMemory = medium === 'Memory';
  if (medium.startsWith('HugePages')) {
    throw new VolumeError(`storage medium "${medium}" is not supported`);
  }
  if (!inMemory && medium !== '') {
    throw new VolumeError(`unknown storage medium "${medium}"`);
  }
  const group = pod.spec?.securityContext?.fsGroup;
  const mode = OPEN_TO_ALL | (inMemory ? STICKY : 0) | (group === undefined ? 0 : SETGID);
  if (inMemory) {
    // After a node restart the directory exists, but its tmpfs is gone.
    if ((await mountsBelow(path)).includes(path)) {
      return;
    }
    await makeFolders(path);
    const limit = sizeLimit === undefined ? 0 : quantityValue(sizeLimit);
    await mountTmpfs(run, path, memoryBytes(pod, limit, allocatableBytes));
    await setOwnership(path, mode, group);
  } else if (!(await stat(path).catch(unlessMissing))) {
    // Prepared under a temporary name, so that it appears with the right mode or not at all. Volume names have no dots.
    const draft = `${path}.new`;
    await makeFolders(draft);
    await setOwnership(draft, mode, group);
    await rename(draft, path);
  }
}

/** Without this file, the official kubelet sets an emptyDir up again: it resets its mode, and the group of all its files. */
export async function markReady({ plugins }: PodPaths, name: string): Promise<void> {
  const folder = join(plugins, 'kubernetes.io~empty-dir', name);
  // A refresh must not fail on a disk that has become read-only.
  if ((await stat(join(folder, 'ready')).catch(unlessMissing)) !== undefined) {
    return;
  }
  await makeFolders(folder, 0o750);
  await writeFile(join(folder, 'ready'), '', { flag: 'a' });
}

async function setOwnership(path: string, mode: number, group: number | undefined): Promise<void> {
  if (group !== undefined) {
    await chown(path, 0, group);
  }
  await chmod(path, mode);
}

/** The size of the tmpfs. Its contents count as the pod's memory, so it is at most the pod's limit. */
export function memoryBytes(pod: Pod, limitBytes: number, allocatableBytes: number): number {
  const maxBytes = Math.min(allocatableBytes, podCgroup(pod).limits.memoryBytes || allocatableBytes);
  return limitBytes > 0 ? Math.min(limitBytes, maxBytes) : maxBytes;
}
