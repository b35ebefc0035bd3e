// The one way to write a file that a later process reads. tests/structure lists the few writes that are no state.
import { type FileHandle, mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';

/** The contents, or a function that writes them and throws if they are not fit to keep. */
type Contents = string | Uint8Array | ((file: FileHandle) => Promise<void>);

let drafts = 0;

/**
 * Replaces a file through a temporary one: write, fsync, rename, fsync of the folder. After a crash or a power failure
 * the path has its old contents or the new ones. Missing folders are created, with mode 0700.
 * @throws Error that names the path and has the system's `code`, such as ENOSPC
 */
export async function writeAtomically(path: string, contents: Contents, mode = 0o600): Promise<void> {
  const folder = dirname(resolve(path));
  // Shortened, so that there is room for the suffix.
  const draft = join(folder, `.${basename(path).slice(0, 50)}.wherry-${process.pid}-${++drafts}.tmp`);
  try {
    const created = await mkdir(folder, { recursive: true, mode: 0o700 });
    // A rename would replace a device or a pipe.
    if ((await stat(path).catch(unlessMissing))?.isFile() === false) throw new Error('it is not a regular file');
    await removeAbandonedDrafts(folder);
    await writeDraft(draft, contents, mode, () => renameDurably(draft, path));
    for (let each = folder; created !== undefined && each.length >= created.length; each = dirname(each))
      await syncFolder(dirname(each));
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    throw Object.assign(new Error(`Cannot write ${path}: ${message}`, { cause }), code !== undefined && { code });
  }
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
    await (typeof contents === 'function' ? contents(file) : file.writeFile(contents));
    await file.sync();
    await commit();
  } catch (error) {
    await rm(draft, { force: true });
    throw error;
  }
}

/** Those of killed processes, which may hold a key or most of a backup. */
async function removeAbandonedDrafts(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    const pid = /^\..*\.wherry-(\d+)-\d+\.tmp$/.exec(name)?.[1];
    if (pid !== undefined && !isAlive(Number(pid))) await rm(join(folder, name), { force: true });
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

async function syncFolder(path: string): Promise<void> {
  await using folder = await open(path);
  await folder.sync().catch((error: NodeJS.ErrnoException) => {
    // Some shared file systems cannot sync a folder.
    if (error.code !== 'EINVAL' && error.code !== 'ENOTSUP') throw error;
  });
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
  return undefined;
}
