// The one way to write a file that a later process reads. tests/structure lists the few writes that are no state.
import { type FileHandle, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { readBytes } from '../files/read-file.ts';
import { makeFolders } from './make-folders.ts';

/** The contents, or a function that writes them and throws if they are not fit to keep. */
type Contents = string | Uint8Array | ((file: FileHandle) => Promise<void>);

/** A draft's name has only this much of the file's name, so that there is room for the suffix. */
const DRAFT_STEM_LENGTH_MAX = 50;

let drafts = 0;

/**
 * Replaces a file through a temporary one: write, fsync, rename, fsync of the folder. After a crash or a power failure
 * the path has its old contents or the new ones. Missing folders are created, with mode 0700.
 * @throws Error that names the path and has the system's `code`, such as ENOSPC
 */
export async function writeAtomically(path: string, contents: Contents, mode = 0o600): Promise<void> {
  const folder = dirname(resolve(path));
  drafts++;
  const stem = basename(path).slice(0, DRAFT_STEM_LENGTH_MAX);
  const draft = join(folder, `.${stem}.wherry-${process.pid}-${drafts}.tmp`);
  try {
    const created = await makeFolders(folder, 0o700);
    // A rename would replace a device or a pipe.
    const existing = await stat(path).catch(unlessMissing);
    if (existing !== undefined && !existing.isFile()) {
      throw new Error('it is not a regular file');
    }
    await removeAbandonedDrafts(folder);
    await writeDraft(draft, contents, mode, () => renameDurably(draft, path));
    if (created !== undefined) {
      await syncCreatedFolders(folder, created);
    }
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const error = new Error(`Cannot write ${path}: ${message}`, { cause });
    throw code === undefined ? error : Object.assign(error, { code });
  }
}

/**
 * Copies a file that is about to be replaced to the first free name of `<path>.~1~`, `<path>.~2~` and so on, as `cp --backup` does.
 * @returns the copy, which only its owner can read
 */
export async function keepCopy(path: string): Promise<string> {
  let count = 1;
  while ((await stat(`${path}.~${count}~`).catch(unlessMissing)) !== undefined) {
    count++;
  }
  const copy = `${path}.~${count}~`;
  await writeAtomically(copy, readBytes(path));
  return copy;
}

/** Renames a file or a folder within its folder, so that a power failure does not undo it. */
export async function renameDurably(from: string, to: string): Promise<void> {
  await rename(from, to);
  await syncFolder(dirname(to));
}

async function writeDraft(draft: string, contents: Contents, mode: number, commit: () => Promise<void>): Promise<void> {
  // A container's first process has the same PID in each of its runs.
  await rm(draft, { force: true });
  await using file = await open(draft, 'wx', mode);
  try {
    if (typeof contents === 'function') {
      await contents(file);
    } else {
      await file.writeFile(contents);
    }
    await file.sync();
    // Linux refuses to execute a file that is open for writing.
    await file.close();
    await commit();
  } catch (error) {
    await rm(draft, { force: true });
    throw error;
  }
}

/** Removes the drafts of killed processes, which may hold a key or most of a backup. */
async function removeAbandonedDrafts(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    const pid = /^\..*\.wherry-(\d+)-\d+\.tmp$/.exec(name)?.[1];
    if (pid !== undefined && !isAlive(Number(pid))) {
      await rm(join(folder, name), { force: true });
    }
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** A new folder survives a power failure only when its parent has been synced. */
async function syncCreatedFolders(innermost: string, outermost: string): Promise<void> {
  for (let folder = innermost; folder.length >= outermost.length; folder = dirname(folder)) {
    await syncFolder(dirname(folder));
  }
}

async function syncFolder(path: string): Promise<void> {
  await using folder = await open(path);
  await folder.sync().catch((error: NodeJS.ErrnoException) => {
    // Some shared file systems cannot sync a folder.
    if (error.code !== 'EINVAL' && error.code !== 'ENOTSUP') {
      throw error;
    }
  });
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') {
    throw error;
  }
  return undefined;
}
