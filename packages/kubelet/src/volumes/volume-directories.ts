// Which folders a pod's volumes have on this node, as they lie there.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { podPaths, secretRoot } from './mount/paths.ts';

export interface VolumePlace {
  readonly name: string;
  readonly path: string;
}

async function namesIn(folder: string): Promise<readonly string[]> {
  try {
    return await readdir(folder);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  }
}

/** Files of others: `PodVolumes.persistent` knows those that count. */
const foreign: ReadonlySet<string> = new Set(
  ['csi', 'nfs', 'local-volume', 'image'].map((plugin) => `kubernetes.io~${plugin}`),
);

/** Volumes that go with the pod, by name; host paths have none, for they are not the pod's. */
export async function volumePlaces(rootDirectory: string, podUid: string): Promise<readonly VolumePlace[]> {
  const { volumes: plugins } = podPaths(rootDirectory, podUid);
  const folders = [
    ...(await namesIn(plugins)).filter((plugin) => !foreign.has(plugin)).map((plugin) => join(plugins, plugin)),
    join(secretRoot(rootDirectory), podUid),
  ];
  const found = await Promise.all(
    folders.map(async (folder) => (await namesIn(folder)).map((name) => ({ name, path: join(folder, name) }))),
  );
  return found.flat();
}
