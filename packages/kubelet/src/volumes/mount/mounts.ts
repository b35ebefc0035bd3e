// Mounts and unmounts. The mount table is read from the kernel each time, so there is no state to lose.
import { readFileSync } from 'node:fs';
import { endOfTurn } from '@wherry/daemon';
import { CommandError, type RunCommand } from '../../host/commands.ts';
import { type MountEntry, mountAt, parseMountTable, reachableMounts } from '../../host/plan/mount-table.ts';

let nextTable: Promise<readonly MountEntry[]> | undefined;

/**
 * The table as of some moment after the call. Callers in one turn of the event loop share a read. It is synchronous
 * because the kernel gives one page at a time, and each would otherwise wait for a turn of a busy event loop.
 */
export function mountTable(): Promise<readonly MountEntry[]> {
  nextTable ??= endOfTurn().then(() => {
    nextTable = undefined;
    return reachableMounts(parseMountTable(readFileSync('/proc/self/mountinfo', 'utf8')));
  });
  return nextTable;
}

/** Mount points at or below a path, deepest first. A point with stacked mounts appears once for each. */
export async function mountsBelow(path: string, table = mountTable()): Promise<readonly string[]> {
  return (await table)
    .map(({ point }) => point)
    .filter((point) => point === path || point.startsWith(`${path}/`))
    .sort((left, right) => right.length - left.length);
}

/** Mounts a tmpfs unless something is mounted at the path. The kernel may swap it. */
export async function mountTmpfs(run: RunCommand, path: string, sizeBytes: number | undefined): Promise<void> {
  if ((await mountsBelow(path)).includes(path)) {
    return;
  }
  const options = sizeBytes === undefined ? [] : ['-o', `size=${sizeBytes}`];
  await run('mount', ['-t', 'tmpfs', ...options, 'tmpfs', path]);
}

/** Makes the path a shared mount if it is not on one, so that mounts below it propagate between pods and the node. */
export async function shareMounts(run: RunCommand, path: string): Promise<void> {
  if (mountAt(await mountTable(), path)?.shared === true) {
    return;
  }
  // Recursive, because the secrets of running pods are on a tmpfs below the path.
  await run('mount', ['--rbind', path, path]);
  await run('mount', ['--make-rshared', path]);
}

export async function unmountBelow(run: RunCommand, path: string, table = mountTable()): Promise<void> {
  for (const point of await mountsBelow(path, table)) {
    await unmount(run, point);
  }
}

/**
 * Retries with --force if the unmount hangs on an unresponsive server. As upstream, it succeeds if nothing is mounted
 * there any more: k8s.io/mount-utils/mount_linux.go, checkUmountError.
 */
export async function unmount(run: RunCommand, point: string): Promise<void> {
  try {
    await run('umount', [point]);
  } catch (error) {
    if (error instanceof CommandError && error.message.includes('not mounted')) {
      return;
    }
    if (!(error instanceof CommandError && error.timedOut)) {
      throw error;
    }
    await run('umount', ['--force', point]);
  }
}
