// subPath mounts. Containers can create symlinks in a volume at any time, so a checked path must never be opened by
// name again: a pod could reach the node's files that way.
// Upstream: pkg/volume/util/subpath/subpath_linux.go.
import { constants } from 'node:fs';
import { chmod, type FileHandle, mkdir, open, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import type { RunCommand } from '../../host/commands.ts';
import { isBelow } from '../../plugins/node-places.ts';
import { ContainerConfigError } from '../../podspec/environment.ts';
import { mountTable, unmountBelow } from './mounts.ts';

/** Linux's O_PATH, which Node does not export. It opens a file without read permission or side effects. */
export const OPEN_PATH = 0o10000000;

/**
 * Bind-mounts a path within the volume at `target`, which only the kubelet can change, and returns `target`. Missing
 * directories are created with the mode of the volume's root.
 * @param table read since `target` was last mounted
 * @throws ContainerConfigError when the path leads out of the volume
 */
export async function mountSubPath(
  run: RunCommand,
  volume: string,
  sub: string,
  target: string,
  table = mountTable(),
): Promise<string> {
  const root = await realpath(volume);
  const wanted = await resolveInside(root, sub);
  await using part = await openInside(root, namesOf(wanted, root), sub);
  const isFolder = (await part.stat()).isDirectory();
  // The previous container's mount, whose source may have been deleted from the volume.
  await unmountBelow(run, target, table);
  await rm(target, { recursive: true, force: true });
  if (isFolder) {
    await makeFolders(target);
  } else {
    await makeFolders(dirname(target));
    await writeFile(target, '');
  }
  // Mounts the open descriptor. Without --no-canonicalize, mount(8) would resolve it to a name again.
  await run('mount', ['--no-canonicalize', '--bind', `/proc/${process.pid}/fd/${part.fd}`, target]);
  return target;
}

/**
 * The real path of a subPath in a volume that no pod can change, and in which nothing may be created.
 * @throws ContainerConfigError when the path is missing, or leads out of the volume
 */
export async function existingSubPath(volume: string, sub: string): Promise<string> {
  const root = await realpath(volume);
  const found = await realpath(join(root, sub)).catch(unlessUnresolvable);
  if (found === undefined) {
    throw new ContainerConfigError(
      `failed to prepare subPath for volumeMount: subPath "${sub}" does not exist, and its volume is read-only`,
    );
  }
  if (!isBelow(found, root)) {
    throw leavesVolume(sub);
  }
  return found;
}

const leavesVolume = (sub: string): ContainerConfigError =>
  new ContainerConfigError(`failed to prepare subPath for volumeMount: subPath "${sub}" is outside its volume`);

/** Resolves the path's current symlinks, and creates missing directories. */
async function resolveInside(root: string, sub: string): Promise<string> {
  const wanted = join(root, sub);
  if (!isBelow(wanted, root)) {
    throw leavesVolume(sub);
  }
  const missing: string[] = [];
  for (let path = wanted; ; path = dirname(path)) {
    const found = await realpath(path).catch(unlessUnresolvable);
    if (found === undefined && path !== root) {
      missing.unshift(path.slice(dirname(path).length + 1));
      continue;
    }
    if (found === undefined || !isBelow(found, root)) {
      throw leavesVolume(sub);
    }
    if (missing.length === 0) {
      return found;
    }
    return makeSubFolders(root, found, missing, sub);
  }
}

async function makeSubFolders(root: string, existing: string, names: readonly string[], sub: string): Promise<string> {
  const { mode } = await stat(root);
  let path = existing;
  for (const name of names) {
    // Created through the parent's descriptor, so that the parent cannot be swapped for a symlink.
    const parent = await openInside(root, namesOf(path, root), sub);
    const isNew = await makeFolder(`/proc/self/fd/${parent.fd}/${name}`).finally(() => parent.close());
    path = join(path, name);
    if (!isNew) {
      continue;
    }
    // The name may be a symlink by now, and chmod by name would then change a file of the node.
    const made = await openInside(root, namesOf(path, root), sub);
    await chmod(`/proc/self/fd/${made.fd}`, mode & 0o7777).finally(() => made.close());
  }
  return path;
}

export const namesOf = (path: string, root: string): readonly string[] =>
  path.slice(root.length).split(sep).filter(Boolean);

/** @returns false if the name exists: another pod's directory, or a symlink that opening it will detect */
async function makeFolder(path: string): Promise<boolean> {
  try {
    await mkdir(path);
    return true;
  } catch (error) {
    if (hasCode(error, 'EEXIST')) {
      return false;
    }
    throw error;
  }
}

/**
 * Opens one segment at a time from the volume's root. A symlink on the way was created after the path was resolved, and
 * is rejected.
 */
export async function openInside(root: string, names: readonly string[], sub: string): Promise<FileHandle> {
  let handle = await open(root, OPEN_PATH | constants.O_NOFOLLOW | constants.O_DIRECTORY);
  for (const name of names) {
    const parent = handle;
    try {
      handle = await open(`/proc/self/fd/${parent.fd}/${name}`, OPEN_PATH | constants.O_NOFOLLOW);
    } finally {
      await parent.close();
    }
    if ((await handle.stat()).isSymbolicLink()) {
      await handle.close();
      throw leavesVolume(sub);
    }
  }
  return handle;
}

export function unlessUnresolvable(error: unknown): undefined {
  if (hasCode(error, 'ENOENT', 'ENOTDIR')) {
    return undefined;
  }
  throw error;
}
