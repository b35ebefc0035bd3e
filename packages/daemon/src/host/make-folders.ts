// Makes a folder with its parents. The recursive mkdir of node:fs/promises reports a read-only or failing disk as
// ENOENT, since it returns the error of the stat that follows its attempt.
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { hasCode } from '@wherry/formats';

/** The mode before the umask is applied, as for mkdir(1). */
const MODE_DEFAULT = 0o777;

/**
 * @returns the outermost folder that it has made; undefined if the path existed
 * @throws the system's error, such as EROFS
 */
export async function makeFolders(path: string, mode = MODE_DEFAULT): Promise<string | undefined> {
  try {
    return await mkdir(path, { recursive: true, mode });
  } catch (error) {
    if (!hasCode(error, 'ENOENT')) {
      throw error;
    }
  }
  const first = outermostMissing(path);
  await mkdir(first, { mode });
  // The cause has gone meanwhile.
  await mkdir(path, { recursive: true, mode });
  return first;
}

function outermostMissing(path: string): string {
  let missing = resolve(path);
  while (!existsSync(dirname(missing))) {
    missing = dirname(missing);
  }
  return missing;
}
