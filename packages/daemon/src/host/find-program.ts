// Looks programs up as a shell does. `spawn` differs: for a missing program it reports the error of some folder on the
// PATH, such as EACCES, and a symbolic link loop ends its search.
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

/** What `spawn` searches when there is no PATH. */
const DEFAULT_PATH = '/usr/bin:/bin';
/** A user's PATH often lacks these. */
const SYSTEM_FOLDERS = ['/usr/local/sbin', '/usr/sbin', '/sbin'];

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The first executable file of this name on the PATH. An empty entry is the working directory.
 * @returns its absolute path; undefined if it is not installed
 */
export function findProgram(name: string, { PATH = DEFAULT_PATH }: Environment = process.env): string | undefined {
  const folders = name.includes('/') ? [''] : PATH.split(delimiter);
  return folders.map((folder) => resolve(folder, name)).find(isExecutable);
}

/** Like `findProgram`, and then in the sbin folders. */
export function findSystemProgram(name: string, environment: Environment = process.env): string | undefined {
  return findProgram(name, environment) ?? findProgram(name, { PATH: SYSTEM_FOLDERS.join(delimiter) });
}

/**
 * The file to give to `spawn`. A name with a slash is returned as it is, since `spawn` says best what is wrong with it.
 * @throws Error with the code ENOENT if the program is not installed
 */
export function requireProgram(name: string, environment: Environment = process.env): string {
  const file = name.includes('/') ? name : findProgram(name, environment);
  if (file === undefined) {
    throw Object.assign(new Error(`${name} is not on the PATH`), { code: 'ENOENT' });
  }
  return file;
}

/** Whether this is a file that this user can reach and may execute. */
export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) {
      return false;
    }
    throw error;
  }
}
