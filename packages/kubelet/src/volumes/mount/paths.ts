// Where a pod's files lie, in upstream's layout.
import { join } from 'node:path';

export interface PodPaths {
  readonly root: string;
  readonly etcHosts: string;
  readonly resolvConf: string;
  readonly volumes: string;
  volume(plugin: string, name: string): string;
  terminationLog(container: string, attempt: number): string;
  /** Where the part of a volume is mounted for a container's mount with this index. */
  subPath(volume: string, container: string, index: number): string;
}

export function podsRoot(rootDirectory: string): string {
  return join(rootDirectory, 'pods');
}

export function podPaths(rootDirectory: string, podUid: string): PodPaths {
  const root = join(podsRoot(rootDirectory), podUid);
  const volumes = join(root, 'volumes');
  return {
    root,
    etcHosts: join(root, 'etc-hosts'),
    resolvConf: join(root, 'resolv.conf'),
    volumes,
    volume: (plugin, name) => join(volumes, `kubernetes.io~${plugin}`, name),
    terminationLog: (container, attempt) => join(root, 'containers', container, String(attempt)),
    subPath: (volume, container, index) => join(root, 'volume-subpaths', volume, container, String(index)),
  };
}

/** Volumes that hold secrets lie in memory, below one tmpfs of the kubelet's. */
export function secretRoot(rootDirectory: string): string {
  return join(rootDirectory, 'memory');
}
