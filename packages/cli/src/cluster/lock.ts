import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, rm, rmdir } from 'node:fs/promises';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { identify, type ProcessIdentity, stateOf } from '../daemons/process-identity.ts';
import { checkFormat } from './format-version.ts';
import type { ClusterLayout } from './layout.ts';

type Lockable = Pick<ClusterLayout, 'name' | 'folder' | 'lock'>;

/** Another command is in the way; later it will not be. */
export class Locked extends Failure {}

/**
 * Runs `work` while no other command changes the same cluster. A lock whose process is gone is taken over.
 * @throws Locked when another command holds it
 * @throws UnknownFormat before anything is written
 */
export async function withLock<T>(layout: Lockable, pid: number, work: () => Promise<T>): Promise<T> {
  checkFormat(layout.folder);
  try {
    await mkdir(layout.folder, { recursive: true, mode: 0o700 });
    acquire(layout, pid);
  } catch (cause) {
    if (!['EACCES', 'EROFS'].some((code) => hasCode(cause, code))) throw cause;
    throw new Failure(
      `Cannot write to ${layout.folder}: use sudo if root made it, or set WHERRY_HOME to a folder of yours`,
    );
  }
  try {
    return await work();
  } finally {
    await rm(layout.lock, { force: true });
    await removeIfEmpty(layout.folder);
  }
}

/** A command that was refused leaves no folder of a cluster that never was. */
async function removeIfEmpty(folder: string): Promise<void> {
  try {
    await rmdir(folder);
  } catch (error) {
    if (!hasCode(error, 'ENOTEMPTY') && !hasCode(error, 'ENOENT')) throw error;
  }
}

function acquire(layout: Lockable, pid: number): void {
  for (let attempt = 0; attempt < 3; attempt++) {
    if (create(layout.lock, pid)) return;
    const holder = readHolder(layout.lock);
    // Nothing is to be removed then: what is there a moment later is somebody's.
    if (holder === 'given back') continue;
    if (holder !== 'damaged' && stateOf(holder) !== 'gone') {
      throw new Locked(
        `Another command (process ${holder.pid}) is changing cluster "${layout.name}": wait until it has finished`,
      );
    }
    rmSync(layout.lock, { force: true });
  }
  throw new Locked(`Cannot lock cluster "${layout.name}": remove ${layout.lock} if no other wherry runs`);
}

/** With its holder in it from the first moment: an empty one would be taken over. @returns false when there is one */
function create(path: string, pid: number): boolean {
  const draft = `${path}.${pid}`;
  writeFileSync(draft, JSON.stringify(identify(pid)), { mode: 0o600 });
  try {
    linkSync(draft, path);
    return true;
  } catch (error) {
    if (hasCode(error, 'EEXIST')) return false;
    throw error;
  } finally {
    rmSync(draft, { force: true });
  }
}

function readHolder(path: string): ProcessIdentity | 'given back' | 'damaged' {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return 'given back';
    if (error instanceof SyntaxError) return 'damaged';
    throw error;
  }
}
