// The files of an image as a volume: its layers, which the engine has unpacked already, mounted one over the other.
import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { RunCommand } from '../host/commands.ts';
import type { HostVolume } from './mount/host-volume.ts';
import { mountsBelow } from './mount/mounts.ts';

const options = 'ro,nosuid,nodev';

/** What the mount allows counts, not what a container asks for: it is read-only, and its programs can be run. */
const volumeAt = (path: string): HostVolume => ({ path, kind: 'files', readOnly: true, keepsOptions: true });

/** @returns undefined while the pod does not have it */
export async function mountedImage(target: string): Promise<HostVolume | undefined> {
  return (await mountsBelow(target)).includes(target) ? volumeAt(target) : undefined;
}

/** @param layers folders, the uppermost first */
export async function mountLayers(run: RunCommand, layers: readonly string[], target: string): Promise<HostVolume> {
  await mkdir(target, { recursive: true, mode: 0o750 });
  const [only = '', ...others] = layers;
  if (others.length === 0) {
    await run('mount', ['--bind', only, target]);
    await run('mount', ['-o', `remount,bind,${options}`, target]);
    return volumeAt(target);
  }
  // The kernel takes 4 KiB of options, which the paths of some forty layers fill: each gets a name of a few characters.
  const names = await mkdtemp(join(dirname(target), '.layers-'));
  try {
    for (const [index, layer] of layers.entries()) await symlink(layer, join(names, String(index)));
    const lower = layers.map((_, index) => index).join(':');
    const mount = 'cd "$1" && LIBMOUNT_FORCE_MOUNT2=always exec mount -t overlay -o "$2" overlay "$3"';
    await run('sh', ['-c', mount, 'sh', names, `${options},lowerdir=${lower}`, target]);
    return volumeAt(target);
  } finally {
    await rm(names, { recursive: true });
  }
}
