// Parts of volumes (subPath). Containers that write to a volume may put links in it, at any moment: a path that was looked
// at must not be opened by its name again, or a pod could reach the node's files.
import { constants } from 'node:fs';
import { chmod, type FileHandle, mkdir, open, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import type { RunCommand } from '../../host/commands.ts';
import { ContainerConfigError } from '../../podspec/environment.ts';
import { unmountBelow } from './mounts.ts';

/** Linux's O_PATH, which Node does not name: opens without a right to read, and without side effects. */
export const openPath = 0o10000000;

/**
 * Mounts a part of the volume at `target`, where nobody but the kubelet can change it, and returns that. Missing
 * directories are made with the mode of the volume's top.
 * @throws ContainerConfigError when the part lies outside the volume
 */
export async function mountSubPath(run: RunCommand, volume: string, sub: string, target: string): Promise<string> {
  const top = await realpath(volume);
  const wanted = await resolveInside(top, sub);
  const part = await openInside(top, namesOf(wanted, top), sub);
  try {
    const isFolder = (await part.stat()).isDirectory();
    await clear(run, target);
    if (isFolder) await mkdir(target, { recursive: true });
    else {
      await mkdir(dirname(target), { recursive: true });
      await writeFile(target, '');
    }
    // By the open file, not by its name; mount(8) would look that up again if it were let.
    await run('mount', ['--no-canonicalize', '--bind', `/proc/${process.pid}/fd/${part.fd}`, target]);
    return target;
  } finally {
    await part.close();
  }
}

/** What a container that ran before had there may be gone from the volume since. */
async function clear(run: RunCommand, target: string): Promise<void> {
  await unmountBelow(run, target);
  await rm(target, { recursive: true, force: true });
}

const leavesVolume = (sub: string): ContainerConfigError =>
  new ContainerConfigError(`failed to prepare subPath for volumeMount: subPath "${sub}" is outside its volume`);

/** The path without links, as things are now; what is missing is made. */
async function resolveInside(top: string, sub: string): Promise<string> {
  const isInside = (path: string): boolean => path === top || path.startsWith(top === sep ? sep : top + sep);
  const wanted = join(top, sub);
  if (!isInside(wanted)) throw leavesVolume(sub);
  const missing: string[] = [];
  for (let path = wanted; ; path = dirname(path)) {
    const found = await realpath(path).catch(unlessMissing);
    if (found === undefined && path !== top) {
      missing.unshift(path.slice(dirname(path).length + 1));
      continue;
    }
    if (found === undefined || !isInside(found)) throw leavesVolume(sub);
    if (missing.length === 0) return found;
    return makeFolders(top, found, missing, sub);
  }
}

async function makeFolders(top: string, from: string, names: readonly string[], sub: string): Promise<string> {
  const { mode } = await stat(top);
  let path = from;
  for (const name of names) {
    // Made through the open parent, so that nobody can put a link in its place.
    const parent = await openInside(top, namesOf(path, top), sub);
    const isNew = await makeFolder(`/proc/self/fd/${parent.fd}/${name}`).finally(() => parent.close());
    path = join(path, name);
    if (!isNew) continue;
    // By its name it may be a link by now, and the mode would be given to a file of the node's.
    const made = await openInside(top, namesOf(path, top), sub);
    await chmod(`/proc/self/fd/${made.fd}`, mode & 0o7777).finally(() => made.close());
  }
  return path;
}

export const namesOf = (path: string, top: string): readonly string[] =>
  path.slice(top.length).split(sep).filter(Boolean);

/** @returns false if there is something: a folder of another pod's making, or a link, as opening it will tell */
async function makeFolder(path: string): Promise<boolean> {
  try {
    await mkdir(path);
    return true;
  } catch (error) {
    if (hasCode(error, 'EEXIST')) return false;
    throw error;
  }
}

/** Opens step by step from the top; any link on the way has come since the path was resolved. */
export async function openInside(top: string, names: readonly string[], sub: string): Promise<FileHandle> {
  let handle = await open(top, openPath | constants.O_NOFOLLOW | constants.O_DIRECTORY);
  for (const name of names) {
    const parent = handle;
    try {
      handle = await open(`/proc/self/fd/${parent.fd}/${name}`, openPath | constants.O_NOFOLLOW);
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

export function unlessMissing(error: unknown): undefined {
  if (hasCode(error, 'ENOENT') || hasCode(error, 'ENOTDIR')) return undefined;
  throw error;
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}
