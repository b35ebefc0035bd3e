import { constants } from 'node:fs';
import { open, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { ContainerConfigError } from '../../podspec/environment.ts';
import { namesOf, openInside, unlessUnresolvable } from './sub-path.ts';

const BYTES_MAX = 1 << 20;

/**
 * Reads a file that a container wrote to a volume; undefined if it does not exist. Symlinks are followed within the
 * volume.
 * @throws ContainerConfigError if it is outside the volume, not a regular file, or larger than 1 MiB
 */
export async function readVolumeFile(volume: string, path: string): Promise<string | undefined> {
  const root = await realpath(volume);
  const found = await realpath(join(root, path)).catch(unlessUnresolvable);
  if (found === undefined) {
    return undefined;
  }
  if (!found.startsWith(`${root}/`)) {
    throw readError(path, 'it is outside its volume');
  }
  await using handle = await openInside(root, namesOf(found, root), path);
  const stats = await handle.stat();
  if (!stats.isFile()) {
    throw readError(path, 'it is not a regular file');
  }
  if (stats.size > BYTES_MAX) {
    throw readError(path, `it is larger than ${BYTES_MAX} bytes`);
  }
  // An O_PATH handle cannot be read, so the file is reopened. Opening a pipe could block forever, which the check
  // above rules out.
  await using content = await open(`/proc/self/fd/${handle.fd}`, constants.O_RDONLY);
  const { buffer, bytesRead } = await content.read(Buffer.alloc(stats.size), 0, stats.size, 0);
  return buffer.toString('utf8', 0, bytesRead);
}

const readError = (path: string, reason: string): ContainerConfigError =>
  new ContainerConfigError(`cannot read environment variables from file "${path}": ${reason}`);
