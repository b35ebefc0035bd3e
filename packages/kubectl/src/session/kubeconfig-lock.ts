// Whoever writes a kubeconfig holds <kubeconfig>.lock meanwhile.
// Upstream: k8s.io/client-go/tools/clientcmd, config.go (ModifyConfig) and loader.go (lockFile).
import { mkdir, open, readlink, rm, symlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { dirname, resolve } from 'node:path';
import { type Clock, systemClock } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';

/** client-go fails at once. A writer needs milliseconds, so a lock that lasts longer was left behind. */
const WAIT_MS_MAX = 5_000;
const POLL_MS = 25;

/**
 * Runs `work` while no other program may write these kubeconfigs.
 * @throws CommandError if another holds one of the locks for too long
 */
export async function withKubeconfigLocks<T>(
  paths: readonly string[],
  work: () => Promise<T>,
  clock: Clock = systemClock,
): Promise<T> {
  const held: string[] = [];
  try {
    // All programs lock in the same order, so that none waits for another in a circle.
    for (const path of [...new Set(paths.map((each) => resolve(each)))].sort()) {
      if (await acquire(`${path}.lock`, clock)) {
        held.push(`${path}.lock`);
      }
    }
    return await work();
  } finally {
    await Promise.all(held.map((lock) => rm(lock, { force: true })));
  }
}

/** @returns false in a folder that cannot be written, where nothing is replaced either */
async function acquire(lock: string, clock: Clock): Promise<boolean> {
  let holder: string | undefined;
  let sinceMs = 0;
  for (;;) {
    try {
      await create(lock);
      return true;
    } catch (error) {
      if (hasCode(error, 'EACCES', 'EROFS', 'EPERM')) {
        return false;
      }
      if (!hasCode(error, 'EEXIST')) {
        throw error;
      }
    }
    const current = await holderOf(lock);
    if (current !== holder) {
      holder = current;
      sinceMs = clock.monotonicMs();
    } else if (hasEnded(current)) {
      await rm(lock, { force: true });
      continue;
    } else if (clock.monotonicMs() - sinceMs > WAIT_MS_MAX) {
      throw new CommandError(
        `open ${lock}: file exists. If no other program is writing that kubeconfig, delete this lock`,
      );
    }
    await clock.sleep(POLL_MS);
  }
}

/** A link gets its target in the same step, so a lock that a killed command has left always names that command. */
async function create(lock: string): Promise<void> {
  // The directory gets the same mode as with kubectl.
  await mkdir(dirname(lock), { recursive: true, mode: 0o755 });
  try {
    await symlink(`wherry-${process.pid}@${hostname()}`, lock);
  } catch (error) {
    // Some file systems have no links.
    if (!hasCode(error, 'EPERM', 'ENOTSUP', 'ENOSYS')) {
      throw error;
    }
    await (await open(lock, 'wx', 0)).close();
  }
}

/** Empty for another program's lock, and for one that has just been released. */
function holderOf(lock: string): Promise<string> {
  return readlink(lock).catch((error: unknown) => (hasCode(error, 'EINVAL', 'ENOENT') ? '' : Promise.reject(error)));
}

function hasEnded(holder: string): boolean {
  const [, pid, host] = /^wherry-(\d+)@(.*)$/.exec(holder) ?? [];
  if (host !== hostname()) {
    return false;
  }
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return hasCode(error, 'ESRCH');
  }
}
