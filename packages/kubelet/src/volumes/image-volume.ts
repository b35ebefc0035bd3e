// Mounts an image as a volume: an overlay of copies of the layers that the engine has already unpacked.
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { CommandError, type RunCommand } from '../host/commands.ts';
import type { HostVolume } from './mount/host-volume.ts';
import { mountsBelow } from './mount/mounts.ts';

const OPTIONS = 'ro,nosuid,nodev';

/** The mount is read-only and allows execution, whatever a container requests. */
const volumeAt = (path: string): HostVolume => ({ path, kind: 'files', readOnly: true, keepsOptions: true });

/** @returns undefined if the volume is not mounted */
export async function mountedImage(target: string): Promise<HostVolume | undefined> {
  return (await mountsBelow(target)).includes(target) ? volumeAt(target) : undefined;
}

/** Copying takes time for each file, and an image may have some hundred thousand. */
const COPY_MS_MAX = 300_000;

/**
 * The engine deletes its layers with the image, also while they are mounted. Hard links would not do either: a pod with a
 * volume of the kubelet's directory could change the computer's image through them.
 * @returns the new layers; undefined if they cannot be copied
 */
export async function copyLayers(
  run: RunCommand,
  layers: readonly string[],
  folder: string,
): Promise<readonly string[] | undefined> {
  await rm(folder, { recursive: true, force: true });
  await makeFolders(folder, 0o750);
  const own: string[] = [];
  try {
    for (const [index, layer] of layers.entries()) {
      const copy = join(folder, String(index));
      await run('cp', ['-a', '--reflink=auto', layer, copy], { timeoutMs: COPY_MS_MAX });
      own.push(copy);
    }
  } catch (error) {
    if (error instanceof CommandError) {
      return undefined;
    }
    throw error;
  }
  return own;
}

/** @param layers directories, topmost first */
export async function mountLayers(run: RunCommand, layers: readonly string[], target: string): Promise<HostVolume> {
  await makeFolders(target, 0o750);
  const [only = '', ...others] = layers;
  if (others.length === 0) {
    await run('mount', ['--bind', only, target]);
    await run('mount', ['-o', `remount,bind,${OPTIONS}`, target]);
    return volumeAt(target);
  }
  // Mount options are limited to 4 KiB, which about forty layer paths fill, so each layer gets a short symlink.
  const names = await mkdtemp(join(dirname(target), '.layers-'));
  try {
    for (const [index, layer] of layers.entries()) {
      await symlink(layer, join(names, String(index)));
    }
    const lower = layers.map((_, index) => index).join(':');
    const mount = 'cd "$1" && LIBMOUNT_FORCE_MOUNT2=always exec mount -t overlay -o "$2" overlay "$3"';
    await run('sh', ['-c', mount, 'sh', names, `${OPTIONS},lowerdir=${lower}`, target]);
    return volumeAt(target);
  } finally {
    await rm(names, { recursive: true });
  }
}
