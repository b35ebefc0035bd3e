// Updates a volume's files atomically. Each version is a directory, and one rename of the `..data` symlink switches to
// it. The visible names are symlinks through `..data`.
// Upstream: pkg/volume/util/atomic_writer.go.
import { chmod, chown, lstat, readdir, readlink, rename, rm, symlink, unlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { unlessMissing } from '../host/errors.ts';
import type { Payload } from './plan/volume-payload.ts';

const DATA_LINK = '..data';
const NEW_DATA_LINK = '..data_tmp';

export interface AtomicWriteOptions {
  /** Name of this version's directory; unique within the volume, and beginning with `..`. */
  readonly version: string;
  /** The pod's fsGroup, which owns the files and directories. */
  readonly group: number | undefined;
  /**
   * Gives the volume's folder the sticky bit, as the root of a tmpfs has.
   * @default false
   */
  readonly sticky?: boolean;
}

/** With a group the directory gets the setgid bit, so symlinks created in it get the group too. */
async function makeFolder(path: string, mode: number, group: number | undefined): Promise<void> {
  await makeFolders(path);
  if (group !== undefined) {
    await chown(path, 0, group);
  }
  await chmod(path, group === undefined ? mode : mode | 0o2000);
}

async function writeVersion(root: string, payload: Payload, group: number | undefined): Promise<void> {
  const folders = new Set([root]);
  for (const path of payload.keys()) {
    const names = path.split('/');
    for (let depth = 1; depth < names.length; depth++) {
      folders.add(join(root, ...names.slice(0, depth)));
    }
  }
  for (const folder of folders) {
    await makeFolder(folder, 0o755, group);
  }
  for (const [path, file] of payload) {
    const target = join(root, path);
    await writeFile(target, file.content);
    const { user = 0 } = file;
    if (group !== undefined || user !== 0) {
      await chown(target, user, group ?? 0);
    }
    // After chown, which clears set-ID bits, and regardless of the umask.
    await chmod(target, file.mode);
  }
}

/** Brings the volume to exactly these files. Safe to repeat after a crash at any point. */
export async function writeAtomically(directory: string, payload: Payload, options: AtomicWriteOptions): Promise<void> {
  // As upstream, an update keeps a mode that somebody has given the volume's folder, unless the pod has an fsGroup.
  if (options.group !== undefined || (await currentVersion(directory)) === undefined) {
    await makeFolder(directory, options.sticky === true ? 0o1777 : 0o777, options.group);
  }
  await rm(join(directory, options.version), { recursive: true, force: true });
  try {
    await writeVersion(join(directory, options.version), payload, options.group);
  } catch (error) {
    // Each retry has a new version name, so partial versions would pile up.
    await rm(join(directory, options.version), { recursive: true, force: true });
    throw error;
  }
  await rm(join(directory, NEW_DATA_LINK), { force: true });
  await symlink(options.version, join(directory, NEW_DATA_LINK));
  await rename(join(directory, NEW_DATA_LINK), join(directory, DATA_LINK));
  await syncLinks(directory, payload);
}

/**
 * Makes the visible symlinks match the payload, and removes old versions. An unchanged payload needs this too, since a
 * kubelet may have been killed just after it switched `..data`.
 */
export async function syncLinks(directory: string, payload: Payload): Promise<void> {
  const version = await currentVersion(directory);
  const names = new Set([...payload.keys()].map((path) => path.split('/')[0] ?? path));
  for (const name of names) {
    const link = join(directory, name);
    if (!(await lstat(link).catch(unlessMissing))) {
      await symlink(join(DATA_LINK, name), link);
    }
  }
  for (const entry of await readdir(directory, { withFileTypes: true })) {
    const { name } = entry;
    if (name === DATA_LINK || name === version || names.has(name)) {
      continue;
    }
    if (name.startsWith('..')) {
      await rm(join(directory, name), { recursive: true, force: true });
    }
    // An entry that is not a symlink is the mount point of a nested volume.
    else if (entry.isSymbolicLink()) {
      await unlink(join(directory, name));
    }
  }
}

/** The directory name of the current version; undefined before the first write. */
export async function currentVersion(directory: string): Promise<string | undefined> {
  return readlink(join(directory, DATA_LINK)).catch(unlessMissing);
}
