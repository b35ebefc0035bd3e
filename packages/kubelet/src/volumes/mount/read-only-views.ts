// Gives containers the machine's own folders so that they cannot change them. A runtime's read-only mount is not enough:
// the mounts below it stay writable, and Docker lets later ones propagate into a mount of its data.
import { stat } from 'node:fs/promises';
import { makeFolders } from '@wherry/daemon';
import type { RunCommand } from '../../host/commands.ts';
import { mountTable, unmountBelow } from './mounts.ts';

export interface View {
  readonly folder: string;
  /** The target is on a shared mount, and out of every pod's reach until the view is there. */
  readonly target: string;
}

/**
 * A bind mount propagates at once, and a later change of its flags does not. So pods that have the kubelet's root directory
 * would keep a writable copy. Each mount is therefore finished in a namespace of its own first, at a folder that every Linux has.
 */
const SCRIPT = `
mount --make-rprivate /proc
while [ $# -gt 0 ]; do
  mount --bind --make-private "$1" /proc/fs
  mount -o remount,bind,ro /proc/fs
  mount --bind /proc/fs "$2"
  shift 2
done`;

/** A volume of `/` has some twenty views. */
const TIMEOUT_MS = 60_000;

/**
 * Mounts each folder at its target: read-only, without the mounts below it, and without propagation from or to it.
 * @param table read since the targets were last mounted
 */
export async function mountViews(run: RunCommand, views: readonly View[], table = mountTable()): Promise<void> {
  if (views.length === 0) {
    return;
  }
  for (const { target } of views) {
    // The previous container's view, whose folder may have been replaced since.
    await unmountBelow(run, target, table);
    await makeFolders(target);
  }
  const paths = views.flatMap(({ folder, target }) => [folder, target]);
  await run('unshare', ['--mount', '--propagation=unchanged', 'sh', '-ec', SCRIPT, 'sh', ...paths], {
    timeoutMs: TIMEOUT_MS,
  });
  for (const { folder, target } of views) {
    const [wanted, found] = await Promise.all([stat(folder, { bigint: true }), stat(target, { bigint: true })]);
    if (wanted.dev !== found.dev || wanted.ino !== found.ino) {
      throw new Error(`the mount of ${folder} has not propagated to ${target}, which must be on a shared mount`);
    }
  }
}
