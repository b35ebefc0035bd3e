// Mounts of a container that meet: at one path, or one below another.
import { lstat, mkdir, stat, unlink, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { ContainerConfigError } from '../../podspec/environment.ts';
import type { Mount } from '../../runtime/runtime.ts';
import { unlessMissing } from './sub-path.ts';

/** Of mounts at one path (`/x`, `/x/`) the last covers the others. Docker refuses to mount both. */
export function visibleMounts(mounts: readonly Mount[]): readonly Mount[] {
  return [...new Map(mounts.map((mount) => [resolve('/', mount.containerPath), mount])).values()];
}

/**
 * Makes the mount points in a volume of the atomic writer, which the runtime cannot since it is mounted read-only. They lie
 * beside `..data` and so outlast updates; as upstream's, they hide a key of the same name.
 * @param mounts all of the container, with clean paths
 * @throws ContainerConfigError
 */
export async function makeMountPoints(outer: Mount, mounts: readonly Mount[]): Promise<void> {
  const isBelow = (inner: Mount, { containerPath }: Mount) => inner.containerPath.startsWith(`${containerPath}/`);
  const nested = mounts.filter((mount) => isBelow(mount, outer));
  for (const { hostPath, containerPath } of nested.filter((one) => !nested.some((other) => isBelow(one, other)))) {
    try {
      await makeMountPoint(outer.hostPath, containerPath.slice(outer.containerPath.length + 1), hostPath);
    } catch (cause) {
      const why = cause instanceof Error ? cause.message : String(cause);
      throw new ContainerConfigError(`unable to create nested volume mountpoints: ${why}`, { cause });
    }
  }
}

async function makeMountPoint(volume: string, path: string, source: string): Promise<void> {
  // Such names are the writer's own.
  if (path.startsWith('..')) return;
  const point = join(volume, path);
  // The runtime makes a folder of a source that is missing.
  const isFile = (await stat(source).catch(unlessMissing))?.isDirectory() === false;
  if (isFile && (await stat(point).catch(unlessMissing))?.isFile() === true) return;
  const top = join(volume, path.split('/')[0] ?? '');
  if ((await lstat(top).catch(unlessMissing))?.isSymbolicLink() === true) await unlink(top);
  await mkdir(isFile ? dirname(point) : point, { recursive: true, mode: 0o755 });
  if (isFile) await writeFile(point, '');
}
