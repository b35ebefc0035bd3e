import { existsSync, readdirSync, rmdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Context, unlessCode } from '@wherry/clusters/home';
import { runProgram } from '../host/run-program.ts';

/**
 * Removes the cgroups that the kubelets of virtual nodes created for pods. End the containers first.
 * @param node by default all nodes
 */
export async function removeControlGroups(context: Context, cluster: string, node?: string): Promise<void> {
  if (context.platform !== 'linux') {
    return;
  }
  const names = node === undefined ? [cluster] : [cluster, node];
  if (existsSync('/run/systemd/system')) {
    await stopSlices(names, (args) => runProgram('systemctl', args, context));
  }
  const mounts = (await readFile('/proc/self/mounts', 'utf8')).split('\n').map((line) => line.split(' '));
  for (const [, path = '', type] of mounts) {
    if (type !== 'cgroup' && type !== 'cgroup2') {
      continue;
    }
    removeGroup(join(path, 'wherry', ...names));
    if (node === undefined) {
      removeIfEmpty(join(path, 'wherry'));
    }
  }
}

/**
 * Stops a systemd slice and its children, and `wherry.slice` after the last cluster.
 * @param names of a cluster, or of a cluster and one of its nodes
 */
export async function stopSlices(
  names: readonly string[],
  systemctl: (args: readonly string[]) => Promise<string>,
): Promise<void> {
  const own = `wherry-${names.map((name) => name.replaceAll('-', '_')).join('-')}.slice`;
  const active = async (): Promise<readonly string[]> => {
    const units = await systemctl([
      'list-units',
      '--plain',
      '--no-legend',
      '--full',
      '--state=active',
      'wherry*.slice',
    ]);
    return units.match(/^wherry(-\S+)?\.slice/gm) ?? [];
  };
  if ((await active()).includes(own)) {
    await systemctl(['stop', own]);
  }
  if ((await active()).join() === 'wherry.slice') {
    await systemctl(['stop', 'wherry.slice']);
  }
}

/** Depth first, with rmdir: a cgroup's control files disappear with it. */
function removeGroup(folder: string): void {
  const entries = unlessCode(['ENOENT'], () => readdirSync(folder, { withFileTypes: true })) ?? [];
  for (const entry of entries) {
    if (entry.isDirectory()) {
      removeGroup(join(folder, entry.name));
    }
  }
  removeIfEmpty(folder);
}

function removeIfEmpty(folder: string): void {
  // Other clusters may still have cgroups there, or the hierarchy may be read-only.
  unlessCode(['ENOENT', 'EBUSY', 'ENOTEMPTY', 'EROFS', 'EPERM', 'EACCES'], () => rmdirSync(folder));
}
