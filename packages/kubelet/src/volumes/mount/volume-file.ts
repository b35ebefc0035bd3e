import { constants } from 'node:fs';
import { open, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { ContainerConfigError } from '../../podspec/environment.ts';
import { namesOf, openInside, unlessUnresolvable } from './sub-path.ts';

const bytesMax = 1 << 20;

/**
 * Reads a file that a container wrote to a volume; undefined if it does not exist. Symlinks are followed within the
 * volume.
 * @throws ContainerConfigError if it is outside the volume, not a regular file, or larger than 1 MiB
 */
export async function readVolumeFile(volume: string, path: string): Promise<string | undefined> {
  const root = await realpath(volume);
  const found = await realpath(join(root, path)).catch(unlessUnresolvable);
  if (found === undefined) return undefined;
  if (!found.startsWith(`${root}/`)) throw readError(path, 'it is outside its volume');
  const handle = await openInside(root, namesOf(found, root), path);
  try {
    const { size, isFile } = await handle.stat().then((stat) => ({ size: stat.size, isFile: stat.isFile() }));
    if (!isFile) throw readError(path, 'it is not a regular file');
    if (size > bytesMax) throw readError(path, `it is larger than ${bytesMax} bytes`);
    // An O_PATH handle cannot be read, so the file is reopened. Opening a pipe could block forever, which the check
    // above rules out.
    const content = await open(`/proc/self/fd/${handle.fd}`, constants.O_RDONLY);
    try {
      const { buffer, bytesRead } = await content.read(Buffer.alloc(size), 0, size, 0);
      return buffer.toString('utf8', 0, bytesRead);
    } finally {
      await content.close();
    }
  } finally {
    await handle.close();
  }
}

const readError = (path: string, reason: string): ContainerConfigError =>
  new ContainerConfigError(`cannot read environment variables from file "${path}": ${reason}`);
