// hostPath volumes: checks or creates a path of the node according to its type.
// Upstream: pkg/volume/hostpath/host_path.go.

import { open, stat } from 'node:fs/promises';
import type { HostPathVolumeSource } from '@wherry/api';
import { makeFolders } from '@wherry/daemon';
import { unlessUnresolvable } from './mount/sub-path.ts';
import { VolumeError } from './plan/volume-payload.ts';

type Kind = 'directory' | 'file' | 'socket' | 'character device' | 'block device' | 'other' | 'nothing';

async function kindOf(path: string): Promise<Kind> {
  const stats = await stat(path).catch(unlessUnresolvable);
  if (stats === undefined) return 'nothing';
  if (stats.isDirectory()) return 'directory';
  if (stats.isFile()) return 'file';
  if (stats.isSocket()) return 'socket';
  if (stats.isCharacterDevice()) return 'character device';
  return stats.isBlockDevice() ? 'block device' : 'other';
}

const requiredKinds: Readonly<Record<string, Kind>> = {
  Directory: 'directory',
  File: 'file',
  Socket: 'socket',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

/**
 * Returns the path once it has the required type.
 * @param onMachine where the source's path is, if the node shares its machine
 * @throws VolumeError with upstream's message if it has not
 */
export async function hostPath(source: HostPathVolumeSource, onMachine = source.path): Promise<string> {
  const { path, type = '' } = source;
  if (type === '') return onMachine;
  const kind = await kindOf(onMachine);
  if (type === 'DirectoryOrCreate' && kind === 'nothing') await makeFolders(onMachine, 0o755);
  else if (type === 'DirectoryOrCreate' && kind !== 'directory') throw mismatch(path, 'directory');
  else if (type === 'FileOrCreate' && kind === 'nothing') await (await open(onMachine, 'a', 0o644)).close();
  else if (type === 'FileOrCreate' && kind !== 'file') throw mismatch(path, 'file');
  const required = requiredKinds[type];
  if (required !== undefined && kind !== required)
    throw mismatch(path, required === 'socket' ? 'socket file' : required);
  return onMachine;
}

/** Whether a container may start without the path, which the runtime then creates. */
export function mayBeMissing({ type = '' }: HostPathVolumeSource): boolean {
  return requiredKinds[type] === undefined;
}

function mismatch(path: string, kind: string): VolumeError {
  return new VolumeError(`hostPath type check failed: ${path} is not a ${kind}`);
}
