// Finds the directories of a pod's local volumes on disk.

import { join } from 'node:path';
import { namesIn } from '../host/files.ts';
import { podPaths, secretRoot } from './mount/paths.ts';

export interface VolumeDirectory {
  readonly name: string;
  readonly path: string;
}

/** Volume plugins with external storage. `PodVolumes.persistent` lists those that are measured. */
const external: ReadonlySet<string> = new Set(
  ['csi', 'nfs', 'local-volume', 'image'].map((plugin) => `kubernetes.io~${plugin}`),
);

/** The volumes that are deleted with the pod. hostPath volumes have no directory here. */
export async function volumeDirectories(rootDirectory: string, podUid: string): Promise<readonly VolumeDirectory[]> {
  const { volumes: plugins } = podPaths(rootDirectory, podUid);
  const folders = [
    ...(await namesIn(plugins)).filter((plugin) => !external.has(plugin)).map((plugin) => join(plugins, plugin)),
    join(secretRoot(rootDirectory), podUid),
  ];
  const found = await Promise.all(
    folders.map(async (folder) => (await namesIn(folder)).map((name) => ({ name, path: join(folder, name) }))),
  );
  return found.flat();
}
