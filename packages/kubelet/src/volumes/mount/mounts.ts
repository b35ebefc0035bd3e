// Mounts of the kubelet's own. What is mounted is read from the kernel each time: nothing to forget or to lose.
import { readFile } from 'node:fs/promises';
import { CommandError, type RunCommand } from '../../host/commands.ts';
import { type MountEntry, mountAt, parseMountTable } from '../../host/plan/mount-table.ts';

export async function mountTable(): Promise<readonly MountEntry[]> {
  return parseMountTable(await readFile('/proc/self/mountinfo', 'utf8'));
}

/** Mount points at or below a path, deepest first; one that is mounted over counts as often. */
export async function mountsBelow(path: string): Promise<readonly string[]> {
  return (await mountTable())
    .map(({ point }) => point)
    .filter((point) => point === path || point.startsWith(`${path}/`))
    .sort((left, right) => right.length - left.length);
}

/** Mounts a tmpfs unless one is there. Swap or not is the kernel's affair. */
export async function mountTmpfs(run: RunCommand, path: string, sizeBytes: number | undefined): Promise<void> {
  if ((await mountsBelow(path)).includes(path)) return;
  const options = sizeBytes === undefined ? [] : ['-o', `size=${sizeBytes}`];
  await run('mount', ['-t', 'tmpfs', ...options, 'tmpfs', path]);
}

/** What pods mount below the path is seen by others there: on hosts that share no mounts the path becomes one that does. */
export async function shareMounts(run: RunCommand, path: string): Promise<void> {
  if (mountAt(await mountTable(), path)?.shared === true) return;
  // With all that is mounted below: secrets of running pods lie on a tmpfs there.
  await run('mount', ['--rbind', path, path]);
  await run('mount', ['--make-rshared', path]);
}

export async function unmountBelow(run: RunCommand, path: string): Promise<void> {
  for (const point of await mountsBelow(path)) await unmount(run, point);
}

/** Also what is waiting for a server or program that does not answer: it is told not to. */
export async function unmount(run: RunCommand, point: string): Promise<void> {
  try {
    await run('umount', [point]);
  } catch (error) {
    if (!(error instanceof CommandError && error.isLate)) throw error;
    await run('umount', ['--force', point]);
  }
}
