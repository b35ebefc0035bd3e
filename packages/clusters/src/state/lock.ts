// A lock is a symlink whose target names its holder. It is created atomically, and needs no block of a full disk.
import { lstatSync, mkdirSync, readlinkSync, rmdirSync, rmSync, symlinkSync } from 'node:fs';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { STEP_MS_MAX, waitLimitMs } from '../context/wait-limit.ts';
import { identify, type ProcessIdentity, stateOf } from '../host/process-identity.ts';
import { unlessCode } from '../host/unless-code.ts';
import { checkFormat } from './format-version.ts';
import type { ClusterLayout } from './layout.ts';

type Lockable = Pick<ClusterLayout, 'name' | 'folder' | 'lock'>;

interface LockOptions {
  /** If nobody holds the lock and the disk has no room even for it, the work runs without. */
  readonly freesSpace?: boolean;
}

const ATTEMPTS_MAX = 5;
const POLL_MS = 200;

/** Another command holds the lock; a retry may succeed. */
export class Locked extends Failure {}

/**
 * Runs `work` while holding the cluster's lock. A lock whose process has exited is taken over.
 * @throws Locked when another command holds the lock
 * @throws UnknownFormat before anything is written
 */
export async function withLock<T>(
  layout: Lockable,
  pid: number,
  work: () => Promise<T>,
  options: LockOptions = {},
): Promise<T> {
  checkFormat(layout.folder);
  try {
    acquire(layout, pid);
  } catch (cause) {
    if (hasCode(cause, 'EACCES', 'EROFS')) {
      throw new Failure(
        `Cannot write to ${layout.folder}: use sudo if root made it, or set WHERRY_HOME to a folder of yours`,
      );
    }
    if (options.freesSpace !== true || !hasCode(cause, 'ENOSPC', 'EDQUOT')) {
      throw cause;
    }
  }
  try {
    return await work();
  } finally {
    // `work` may have removed the folder, and another command may have made it again.
    if (holderOf(layout.lock)?.pid === pid) {
      rmSync(layout.lock, { force: true });
    }
    // A rejected command must not leave an empty cluster folder behind.
    unlessCode(['ENOTEMPTY', 'ENOENT', 'ENOTDIR', 'EBUSY', 'EACCES'], () => rmdirSync(layout.folder));
  }
}

/** Works like `withLock`, but first waits for the lock's holder, which may be a daemon's restart that no user sees. */
export async function withLockInTurn<T>(
  context: Context,
  layout: Lockable,
  work: () => Promise<T>,
  options: LockOptions = {},
): Promise<T> {
  const { clock } = context;
  const deadlineMs = clock.monotonicMs() + waitLimitMs(context, STEP_MS_MAX);
  for (let isFirst = true; ; isFirst = false) {
    let hasBegun = false;
    const begin = (): Promise<T> => {
      hasBegun = true;
      return work();
    };
    try {
      return await withLock(layout, context.pid, begin, options);
    } catch (error) {
      if (hasBegun || !(error instanceof Locked) || clock.monotonicMs() > deadlineMs) {
        throw error;
      }
      if (isFirst) {
        context.terminal.err(`  · waiting for another command that is changing cluster "${layout.name}"`);
      }
    }
    await clock.sleep(POLL_MS, context.signal);
  }
}

function acquire(layout: Lockable, pid: number): void {
  const own = identify(pid);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    // Each time, because a command that ends removes an empty folder.
    mkdirSync(layout.folder, { recursive: true, mode: 0o700 });
    try {
      // On Linux the link's target is under 60 bytes long, so ext4 keeps it in the inode.
      symlinkSync(`${pid}_${own?.startTime}_${own?.bootId}`, layout.lock);
      return;
    } catch (error) {
      if (!hasCode(error, 'EEXIST', 'ENOENT')) {
        throw error;
      }
    }
    rejectIfHeld(layout);
    removeStale(layout, pid);
  }
  throw new Locked(`Cannot lock cluster "${layout.name}": remove ${layout.lock} if no other wherry runs`);
}

/** Takes a second lock. Otherwise, of two commands that find a stale lock, the slower could remove the other's new one. */
function removeStale(layout: Lockable, pid: number): void {
  const guard = { ...layout, lock: `${layout.lock}.stale` };
  acquire(guard, pid);
  try {
    const isStale = unlessCode(['ENOENT'], () => lstatSync(layout.lock)) !== undefined;
    rejectIfHeld(layout);
    if (isStale) {
      rmSync(layout.lock, { force: true, recursive: true });
    }
  } finally {
    rmSync(guard.lock, { force: true });
  }
}

function rejectIfHeld({ name, lock }: Lockable): void {
  const holder = holderOf(lock);
  if (holder !== undefined && stateOf(holder) !== 'gone') {
    throw new Locked(
      `Another command (process ${holder.pid}) is changing cluster "${name}": wait until it has finished`,
    );
  }
}

/** @returns undefined if the lock is free or damaged */
export function holderOf(path: string): ProcessIdentity | undefined {
  const target = unlessCode(['ENOENT', 'EINVAL'], () => readlinkSync(path));
  const [, pid, startTime = '', bootId = ''] = /^(\d+)_(.*)_(.*)$/.exec(target ?? '') ?? [];
  return pid === undefined ? undefined : { pid: Number(pid), startTime, bootId };
}
