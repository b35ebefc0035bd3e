import { link, mkdir, readFile, readlink, rename, symlink, unlink } from 'node:fs/promises';
import { join } from 'node:path';

const ATTEMPTS_MAX = 5;

/**
 * Locks a data directory against other processes. Node has no flock, so the lock names its holder by pid and start
 * time, and a dead holder's lock is taken over. The lock is a dangling symlink, which is created atomically and needs
 * no data block on a full disk.
 * @returns a function that releases the lock
 * @throws Error naming the holder
 */
export async function lockDirectory(path: string, pid: number): Promise<() => Promise<void>> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  const lock = join(path, 'LOCK');
  const own = `${pid} ${(await readStartTime(pid)) ?? ''}`;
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
    const [holderPid = '', startTime = ''] = holder.split(' ');
    if (holder !== own && (await readStartTime(Number(holderPid))) === startTime) {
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
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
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

/** A process's start time in clock ticks; undefined if it does not exist or is a zombie. */
async function readStartTime(pid: number): Promise<string | undefined> {
  const stat = await readIfExists(`/proc/${pid}/stat`);
  if (stat !== undefined) {
    // The command name in parentheses may contain spaces. The start time is the 20th field after it.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    // A zombie holds no files, and a container's PID 1 may reap it late or never.
    return fields[0] === 'Z' || fields[0] === 'X' ? undefined : fields[19];
  }
  return isAlive(pid) ? '' : undefined;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

async function readIfExists(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ESRCH') return undefined;
    throw error;
  }
}
