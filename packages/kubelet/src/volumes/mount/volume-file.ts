import { constants } from 'node:fs';
import { open, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { ContainerConfigError } from '../../podspec/environment.ts';
import { namesOf, openInside, unlessMissing } from './sub-path.ts';

const bytesMax = 1 << 20;

/**
 * A file that a container left in a volume; undefined when there is none. Links are followed as long as they stay inside.
 * @throws ContainerConfigError for what lies outside, is no file, or is larger than a mebibyte
 */
export async function readVolumeFile(volume: string, path: string): Promise<string | undefined> {
  const top = await realpath(volume);
  const found = await realpath(join(top, path)).catch(unlessMissing);
  if (found === undefined) return undefined;
  if (!found.startsWith(`${top}/`)) throw refusal(path, 'it is outside its volume');
  const handle = await openInside(top, namesOf(found, top), path);
  try {
    const { size, isFile } = await handle.stat().then((stat) => ({ size: stat.size, isFile: stat.isFile() }));
    if (!isFile) throw refusal(path, 'it is not a regular file');
    if (size > bytesMax) throw refusal(path, `it is larger than ${bytesMax} bytes`);
    // The handle only names the file; opening a pipe to read it could take forever, and by now it cannot be one.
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

const refusal = (path: string, why: string): ContainerConfigError =>
  new ContainerConfigError(`cannot read environment variables from file "${path}": ${why}`);
