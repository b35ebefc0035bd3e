// hostPath volumes: checks or creates a path of the node according to its type.
// Upstream: pkg/volume/hostpath/host_path.go.

import { open, stat } from 'node:fs/promises';
import type { HostPathVolumeSource } from '@wherry/api';
import { makeFolders } from '@wherry/daemon';
import { unlessUnresolvable } from './mount/sub-path.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** The types that a hostPath can ask for, as upstream's messages call them. */
const descriptions = {
  Directory: 'directory',
  File: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

type FileType = keyof typeof descriptions;

function isFileType(type: string): type is FileType {
  return Object.hasOwn(descriptions, type);
}

async function typeOf(path: string): Promise<FileType | 'other' | 'nothing'> {
  const stats = await stat(path).catch(unlessUnresolvable);
  if (stats === undefined) {
    return 'nothing';
  }
  if (stats.isDirectory()) {
    return 'Directory';
  }
  if (stats.isFile()) {
    return 'File';
  }
  if (stats.isSocket()) {
    return 'Socket';
  }
  if (stats.isCharacterDevice()) {
    return 'CharDevice';
  }
  return stats.isBlockDevice() ? 'BlockDevice' : 'other';
}

/**
 * Returns the path once it has the required type.
 * @param onMachine where the source's path is, if the node shares its machine
 * @throws VolumeError with upstream's message if it has not
 */
export async function hostPath(source: HostPathVolumeSource, onMachine = source.path): Promise<string> {
  const { path, type = '' } = source;
  const required = type.replace(/OrCreate$/, '');
  if (!isFileType(required)) {
    return onMachine;
  }
  const found = await typeOf(onMachine);
  if (type === 'DirectoryOrCreate' && found === 'nothing') {
    await makeFolders(onMachine, 0o755);
  } else if (type === 'FileOrCreate' && found === 'nothing') {
    await (await open(onMachine, 'a', 0o644)).close();
  } else if (found !== required) {
    throw mismatch(path, required, found);
  }
  return onMachine;
}

/** Whether a container may start without the path, which the runtime then creates. */
export function mayBeMissing({ type = '' }: HostPathVolumeSource): boolean {
  return !isFileType(type);
}

function mismatch(path: string, required: FileType, found: string): VolumeError {
  const problem = `${path} is not a ${descriptions[required]}`;
  if (isFileType(found)) {
    return new VolumeError(`hostPath type check failed: ${problem}, it's a ${found}`);
  }
  const cause =
    found === 'nothing'
      ? `path "${path}" does not exist`
      : 'only recognise file, directory, socket, block device and character device';
  return new VolumeError(`hostPath type check failed, ${problem}, unable to determine its type: ${cause}`);
}
