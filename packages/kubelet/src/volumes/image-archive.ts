// Copies an image's files from a container export, where the engine's layers cannot be linked.

import { once } from 'node:events';
import { lstat, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { makeFolders, startProgram } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { CommandError } from '../host/commands.ts';

/** The paths that the engine adds to an exported container, children first. */
const additions = [
  '.dockerenv',
  'dev/console',
  'dev/pts',
  'dev/shm',
  'dev',
  'etc/hostname',
  'etc/hosts',
  'etc/mtab',
  'etc/resolv.conf',
  'etc',
  'proc',
  'sys',
];

/** @throws CommandError */
export async function unpackImage(archive: AsyncIterable<Buffer>, folder: string): Promise<void> {
  // Removes the leftovers of an earlier attempt.
  await rm(folder, { recursive: true, force: true });
  await makeFolders(folder, 0o755);
  const tar = startProgram('tar', ['--extract', '--numeric-owner', '--directory', folder]);
  tar.stdout.resume();
  let stderr = '';
  tar.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(0, 1_000);
  });
  const ended = once(tar, 'close');
  const [sent] = await Promise.allSettled([pipeline(archive, tar.stdin), ended]);
  if (sent.status === 'rejected' || tar.exitCode !== 0) {
    throw new CommandError(`cannot unpack the image: ${stderr.trim() || (sent.status === 'rejected' && sent.reason)}`);
  }
  for (const path of additions) {
    await removeEmpty(join(folder, path));
  }
}

/** A path with content belongs to the image and is kept. */
async function removeEmpty(path: string): Promise<void> {
  try {
    const stats = await lstat(path);
    if (stats.isDirectory()) {
      await rmdir(path);
    } else if (stats.size === 0 || stats.isSymbolicLink()) {
      await rm(path);
    }
  } catch (error) {
    if (!hasCode(error, 'ENOENT', 'ENOTEMPTY')) {
      throw error;
    }
  }
}
