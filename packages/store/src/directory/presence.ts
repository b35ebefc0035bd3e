// Upstream: etcd, purgeFile in server/etcdserver/server.go.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type Clock, pause } from '@wherry/daemon';
import { MEMBER } from './contents.ts';

const LIST_EVERY_MS = 30_000;

/**
 * A member goes on writing to its open files when their directory is moved or removed. etcd notices that when it
 * looks for old files.
 * @throws Error once the directory cannot be listed
 */
export async function watchPresence(dataDir: string, clock: Clock, signal: AbortSignal): Promise<void> {
  while (await pause(clock, LIST_EVERY_MS, signal)) {
    await readdir(join(dataDir, MEMBER)).catch((cause: unknown) => {
      throw new Error('failed to purge snap file', { cause });
    });
  }
}
