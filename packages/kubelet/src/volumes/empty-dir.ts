import { chmod, chown, mkdir, rename, stat } from 'node:fs/promises';
import { type Container, type EmptyDirVolumeSource, type Pod, quantityValue } from '@wherry/api';
import type { RunCommand } from '../host/commands.ts';
import { mountsBelow, mountTmpfs } from './mount/mounts.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** Everybody may write, as upstream; a tmpfs keeps the sticky bit that the kernel gives it. */
const openToAll = 0o777;
const sticky = 0o1000;
/** Files made below keep the pod's group. */
const keepsGroup = 0o2000;

/** Makes the directory unless it is there: from then on it is its containers', and so are its mode and owner. */
export async function emptyDir(
  run: RunCommand,
  pod: Pod,
  { medium = '', sizeLimit }: EmptyDirVolumeSource,
  path: string,
  allocatableBytes: number,
): Promise<void> {
  const inMemory = medium === 'Memory';
  if (!inMemory && medium !== '') throw new VolumeError(`storage medium "${medium}" is not supported`);
  const group = pod.spec?.securityContext?.fsGroup;
  const mode = openToAll | (inMemory ? sticky : 0) | (group === undefined ? 0 : keepsGroup);
  if (inMemory) {
    // A node that was restarted has the directory, and has lost what was mounted there.
    if ((await mountsBelow(path)).includes(path)) return;
    await mkdir(path, { recursive: true });
    const limit = sizeLimit === undefined ? 0 : quantityValue(sizeLimit);
    await mountTmpfs(run, path, memoryBytes(pod, limit, allocatableBytes));
    await open(path, mode, group);
  } else if (!(await exists(path))) {
    // Under its name it is there as it has to be, or not at all. No volume has a dot in its name.
    const draft = `${path}.new`;
    await mkdir(draft, { recursive: true });
    await open(draft, mode, group);
    await rename(draft, path);
  }
}

async function open(path: string, mode: number, group: number | undefined): Promise<void> {
  if (group !== undefined) await chown(path, 0, group);
  await chmod(path, mode);
}

async function exists(path: string): Promise<boolean> {
  try {
    await stat(path);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}

/** No more than the pod may use, since what lies there is its memory. */
export function memoryBytes(pod: Pod, limitBytes: number, allocatableBytes: number): number {
  const containers = pod.spec?.containers ?? [];
  const limits = containers.map(memoryLimit);
  const ofPod = limits.every((limit) => limit > 0) ? limits.reduce((sum, limit) => sum + limit, 0) : allocatableBytes;
  const most = Math.min(allocatableBytes, ofPod);
  return limitBytes > 0 ? Math.min(limitBytes, most) : most;
}

function memoryLimit({ resources }: Container): number {
  const limit = resources?.limits?.['memory'];
  return limit === undefined ? 0 : quantityValue(limit);
}
