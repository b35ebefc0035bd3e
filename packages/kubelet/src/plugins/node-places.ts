// Which paths of a node that shares its machine are not the node's own. All others lie in a folder of the node.
import { join, relative, resolve } from 'node:path';
import { nodeFolderOf, nodeSystemPaths } from '@wherry/daemon';

/** Plugin manifests assume this root directory of the kubelet. */
export const KUBELET_ROOT = '/var/lib/kubelet';

/** A path of the node, with all below it, and where that is on the machine. */
export interface Place {
  readonly path: string;
  readonly onMachine: string;
  /** Read-only, so that no pod changes the machine's files. What the machine lacks there is the node's own. */
  readonly isSystem?: true;
  /** A folder of the user. */
  readonly isShared?: true;
  /** Only a volume that names this place leads to it. A volume of a folder above it does not show it. */
  readonly isUnlisted?: true;
}

export interface NodePlacesSettings {
  readonly rootDirectory: string;
  readonly logDirectory: string;
  readonly runtime: { readonly kind: 'docker' | 'cri'; readonly socket: string | undefined };
  /** Each is `folder` or `folder:path`: a folder of the user, and where the node has it. */
  readonly sharedFolders: readonly string[];
  /** Folders of the cluster, relative to the root directory, that the node has at their own paths. */
  readonly clusterFolders: readonly string[];
}

/** The kernel's files, and the folder in which the runtime looks for what plugins have made. */
const writablePaths = ['/proc', '/sys', '/dev', '/run/netns', '/run/cdi'];
const dockerPaths = ['/run/docker', '/run/containerd', '/var/lib/docker'];

export const isBelow = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(folder === '/' ? folder : `${folder}/`);

export const isOfMachine = (path: string): boolean =>
  [...writablePaths, ...nodeSystemPaths].some((folder) => isBelow(path, folder));

/** If two places have the same path, the earlier one holds. */
export function nodePlaces(settings: NodePlacesSettings): readonly Place[] {
  const { rootDirectory, logDirectory, runtime, sharedFolders, clusterFolders } = settings;
  const own = nodeFolderOf(rootDirectory);
  const system = (path: string, onMachine = path): Place => ({ path, onMachine, isSystem: true });
  const usualSocket = runtime.kind === 'docker' ? '/run/docker.sock' : '/run/containerd/containerd.sock';
  const ofCluster = [rootDirectory, ...clusterFolders.map((folder) => resolve(rootDirectory, folder))];
  const places: readonly Place[] = [
    ...sharedFolders.map((text): Place => {
      const [folder = '', path = folder] = text.split(':');
      // A node's /var/run is a link to /run.
      return { path: resolve(path).replace(/^\/var\/run(?=\/|$)/, '/run'), onMachine: resolve(folder), isShared: true };
    }),
    { path: KUBELET_ROOT, onMachine: rootDirectory },
    { path: '/var/log', onMachine: logDirectory },
    ...ofCluster.map((path): Place => ({ path, onMachine: path, isUnlisted: true })),
    ...(runtime.socket === undefined ? [] : [system(usualSocket, runtime.socket)]),
    ...[...nodeSystemPaths, ...(runtime.kind === 'docker' ? dockerPaths : [])].map((path) => system(path)),
    ...writablePaths.map((path) => ({ path, onMachine: path })),
    { path: '/dev/shm', onMachine: join(own, 'dev/shm') },
    { path: '/', onMachine: own, isUnlisted: true },
  ];
  return places.toSorted((one, other) => other.path.length - one.path.length);
}

export const pathIn = (place: Place, path: string): string => join(place.onMachine, relative(place.path, path));
