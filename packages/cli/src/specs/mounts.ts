// The folders of the user that `up --mount` gives to the nodes.
import { statSync } from 'node:fs';
import { posix, resolve } from 'node:path';
import { shellWord, unlessCode } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Mount } from '../state/config.ts';

/** The number is limited because each mount goes into every container that has a volume of a folder above it. */
const MOUNTS_MAX = 16;

/** With a mount at `/`, the nodes have no files of their own. */
export const sharesAllFiles = (mounts: readonly Mount[] = []): boolean => mounts.some(({ path }) => path === '/');

/**
 * Applies `up --mount` values to the recorded mounts: `FOLDER[:PATH]` adds one, `PATH-` removes one.
 * @throws Failure for a malformed value, or if a folder does not exist, also one that was recorded
 */
export function changeMounts(recorded: readonly Mount[] = [], changes: readonly string[] = []): readonly Mount[] {
  const mounts = new Map(recorded.map((mount) => [mount.path, mount]));
  for (const change of changes) {
    if (isRemoval(change)) {
      mounts.delete(resolve(change.slice(0, -1)));
    } else {
      const mount = parseMount(change);
      mounts.set(mount.path, mount);
    }
  }
  if (mounts.size > MOUNTS_MAX) {
    throw new Failure(`Cannot mount ${mounts.size} folders: at most ${MOUNTS_MAX}`);
  }
  if (mounts.size > 1 && mounts.has('/')) {
    throw new Failure(
      'Cannot mount single folders beside all files of this computer: "--mount /-" removes those, and "--mount PATH-" a folder',
    );
  }
  const lost = mounts.values().find(({ folder }) => !isFolder(folder));
  if (lost !== undefined) {
    throw new Failure(
      `Cannot give the nodes ${lost.path}: there is no folder ${lost.folder}. Bring it back, or add "--mount ${shellWord(`${lost.path}-`)}" to remove that mount`,
    );
  }
  return [...mounts.values()];
}

export const isRemoval = (change: string): boolean =>
  change.endsWith('-') && !change.includes(':') && !isFolder(change);

function parseMount(text: string): Mount {
  const refuse = (problem: string) => new Failure(`Cannot use --mount ${JSON.stringify(text)}: ${problem}`);
  const [given = '', target, ...rest] = text.split(':');
  if (given === '' || rest.length > 0 || (target !== undefined && !posix.isAbsolute(target))) {
    throw refuse('write a folder as ./src, or with its path on the nodes as ./src:/src');
  }
  const folder = resolve(given);
  const path = posix.resolve(target ?? folder);
  if (/[,:]/.test(folder + path)) {
    throw refuse('its paths must not have a comma or a colon');
  }
  if (!isFolder(folder)) {
    throw refuse(`there is no folder ${folder}`);
  }
  if (path === '/' && folder !== '/') {
    throw refuse('only / can be the root of the nodes');
  }
  return { folder, path };
}

const isFolder = (path: string): boolean =>
  unlessCode(['ENOENT', 'ENOTDIR'], () => statSync(path).isDirectory()) ?? false;
