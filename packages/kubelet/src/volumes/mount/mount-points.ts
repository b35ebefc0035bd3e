// Handles a container's mounts that overlap: at the same path, or nested.
import { lstat, stat, unlink, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { ContainerConfigError } from '../../podspec/environment.ts';
import type { Mount } from '../../runtime/runtime.ts';
import { unlessUnresolvable } from './sub-path.ts';

/** If several mounts have one path (`/x`, `/x/`), only the last is visible. Docker would reject the duplicate. */
export function visibleMounts(mounts: readonly Mount[]): readonly Mount[] {
  return [...new Map(mounts.map((mount) => [resolve('/', mount.containerPath), mount])).values()];
}

/**
 * Creates nested mount points in an atomic writer's volume. The runtime cannot, since the volume is mounted read-only.
 * They are created beside `..data`, so they survive updates and, as upstream, hide a key of the same name.
 * @param mounts all mounts of the container, with normalized paths
 * @throws ContainerConfigError
 */
export async function makeMountPoints(outer: Mount, mounts: readonly Mount[]): Promise<void> {
  const isBelow = (inner: Mount, { containerPath }: Mount) => inner.containerPath.startsWith(`${containerPath}/`);
  const nested = mounts.filter((mount) => isBelow(mount, outer));
  for (const { hostPath, containerPath } of nested.filter((mount) => !nested.some((other) => isBelow(mount, other)))) {
    try {
      await makeMountPoint(outer.hostPath, containerPath.slice(outer.containerPath.length + 1), hostPath);
    } catch (cause) {
      throw new ContainerConfigError(`unable to create nested volume mountpoints: ${messageOf(cause)}`, { cause });
    }
  }
}

async function makeMountPoint(volume: string, path: string, source: string): Promise<void> {
  // The atomic writer reserves these names.
  if (path.startsWith('..')) {
    return;
  }
  const point = join(volume, path);
  // The runtime creates a missing source as a directory.
  const isFile = (await stat(source).catch(unlessUnresolvable))?.isDirectory() === false;
  if (isFile && (await stat(point).catch(unlessUnresolvable))?.isFile() === true) {
    return;
  }
  const top = join(volume, path.split('/')[0] ?? '');
  if ((await lstat(top).catch(unlessUnresolvable))?.isSymbolicLink() === true) {
    await unlink(top);
  }
  await makeFolders(isFile ? dirname(point) : point, 0o755);
  if (isFile) {
    await writeFile(point, '');
  }
}

/** Leaves whatever is there as it is. */
export async function ensureMountPoint(point: string, isFolder: boolean): Promise<void> {
  if ((await lstat(point).catch(unlessUnresolvable)) !== undefined) {
    return;
  }
  await makeFolders(isFolder ? point : dirname(point), 0o755);
  if (!isFolder) {
    await writeFile(point, '');
  }
}
