import { link, mkdir, readFile, readlink, rename, symlink, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { readProcess } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';

const ATTEMPTS_MAX = 5;

/**
 * Locks a data directory against other processes. Node has no flock, so the lock names its holder by pid and start
 * time, and a dead holder's lock is taken over. The lock is a dangling symlink, which is created atomically and needs
 * no data block on a full disk.
 * @returns a function that releases the lock
 * @throws Error naming the holder
 */
export async function lockDirectory(
  path: string,
  pid: number,
  platform = process.platform,
): Promise<() => Promise<void>> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  const lock = join(path, 'LOCK');
  const own = `${pid} ${readProcess(pid, platform)?.startTime ?? ''}`;
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const taken = await symlink(own, lock).then(
      () => true,
      (error: NodeJS.ErrnoException) => {
        if (error.code === 'EEXIST') return false;
        throw error;
      },
    );
    if (taken) return async () => unlink(lock);
    const holder = await readHolder(lock);
    if (holder === undefined) continue;
    const [, holderPid, startTime] = /^(\d+) (.*)$/.exec(holder) ?? [];
    const running = holderPid === undefined ? undefined : readProcess(Number(holderPid), platform);
    // On macOS earlier versions wrote no start time.
    if (holder !== own && running !== undefined && (startTime === running.startTime || startTime === '')) {
      throw new Error(`Cannot use ${path}: process ${holderPid} is using it`);
    }
    await removeStaleLock(lock, holder, join(path, `LOCK.${pid}.stale`));
  }
  throw new Error(`Cannot lock ${path}: others are trying too`);
}

/** Removes a dead holder's lock. If another process took the lock meanwhile, it is put back. */
async function removeStaleLock(lock: string, expected: string, aside: string): Promise<void> {
  try {
    await rename(lock, aside);
  } catch (error) {
    // Another process removed it first.
    if (hasCode(error, 'ENOENT')) return;
    throw error;
  }
  if ((await readHolder(aside)) !== expected) await link(aside, lock);
  await unlink(aside);
}

/** Undefined if the lock is free. Earlier versions wrote the holder into a regular file. */
async function readHolder(lock: string): Promise<string | undefined> {
  try {
    return await readlink(lock);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return undefined;
    if (code === 'EINVAL') return readIfExists(lock);
    throw error;
  }
}

async function readIfExists(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return undefined;
    throw error;
  }
}
