import { linkSync, readFileSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { identify, type ProcessIdentity, stateOf } from '../host/process-identity.ts';
import { unlessCode } from '../host/unless-code.ts';
import { checkFormat } from './format-version.ts';
import type { ClusterLayout } from './layout.ts';

type Lockable = Pick<ClusterLayout, 'name' | 'folder' | 'lock'>;

/** Another command holds the lock; a retry may succeed. */
export class Locked extends Failure {}

/**
 * Runs `work` while holding the cluster's lock file. A lock whose process has exited is taken over.
 * @throws Locked when another command holds the lock
 * @throws UnknownFormat before anything is written
 */
export async function withLock<T>(layout: Lockable, pid: number, work: () => Promise<T>): Promise<T> {
  checkFormat(layout.folder);
  try {
    await mkdir(layout.folder, { recursive: true, mode: 0o700 });
    acquire(layout, pid);
  } catch (cause) {
    if (!hasCode(cause, 'EACCES', 'EROFS')) throw cause;
    throw new Failure(
      `Cannot write to ${layout.folder}: use sudo if root made it, or set WHERRY_HOME to a folder of yours`,
    );
  }
  try {
    return await work();
  } finally {
    await rm(layout.lock, { force: true });
    // So that a rejected command leaves no empty cluster folder behind.
    unlessCode(['ENOTEMPTY', 'ENOENT'], () => rmdirSync(layout.folder));
  }
}

function acquire(layout: Lockable, pid: number): void {
  for (let attempt = 0; attempt < 3; attempt++) {
    if (create(layout.lock, pid)) return;
    const holder = readHolder(layout.lock);
    // Do not remove the file: another process may have taken the lock since.
    if (holder === 'released') continue;
    if (holder !== 'damaged' && stateOf(holder) !== 'gone') {
      throw new Locked(
        `Another command (process ${holder.pid}) is changing cluster "${layout.name}": wait until it has finished`,
      );
    }
    rmSync(layout.lock, { force: true });
  }
  throw new Locked(`Cannot lock cluster "${layout.name}": remove ${layout.lock} if no other wherry runs`);
}

/**
 * Creates the lock atomically with its holder inside; an empty file would count as stale. @returns false if it exists
 */
function create(path: string, pid: number): boolean {
  const temporary = `${path}.${pid}`;
  writeFileSync(temporary, JSON.stringify(identify(pid)), { mode: 0o600 });
  try {
    linkSync(temporary, path);
    return true;
  } catch (error) {
    if (hasCode(error, 'EEXIST')) return false;
    throw error;
  } finally {
    rmSync(temporary, { force: true });
  }
}

function readHolder(path: string): ProcessIdentity | 'released' | 'damaged' {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return 'released';
    if (error instanceof SyntaxError) return 'damaged';
    throw error;
  }
}
