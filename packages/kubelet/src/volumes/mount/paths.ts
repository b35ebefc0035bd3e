// The paths of a pod's files, in upstream's layout.
import { join } from 'node:path';

export interface PodPaths {
  readonly root: string;
  readonly etcHosts: string;
  readonly resolvConf: string;
  readonly volumes: string;
  readonly subPaths: string;
  /** Has a link for each block volume. */
  readonly devices: string;
  /** What volume plugins note about the pod's volumes. */
  readonly plugins: string;
  volume(plugin: string, name: string): string;
  device(plugin: string, name: string): string;
  terminationLog(container: string, attempt: number): string;
  /** The bind mount of a subPath, for the container's volume mount with this index. */
  subPath(volume: string, container: string, index: number): string;
}

export function podsRoot(rootDirectory: string): string {
  return join(rootDirectory, 'pods');
}

export function podPaths(rootDirectory: string, podUid: string): PodPaths {
  const root = join(podsRoot(rootDirectory), podUid);
  const volumes = join(root, 'volumes');
  const subPaths = join(root, 'volume-subpaths');
  const devices = join(root, 'volumeDevices');
  return {
    root,
    etcHosts: join(root, 'etc-hosts'),
    resolvConf: join(root, 'resolv.conf'),
    volumes,
    subPaths,
    devices,
    plugins: join(root, 'plugins'),
    volume: (plugin, name) => join(volumes, `kubernetes.io~${plugin}`, name),
    device: (plugin, name) => join(devices, `kubernetes.io~${plugin}`, name),
    terminationLog: (container, attempt) => join(root, 'containers', container, String(attempt)),
    subPath: (volume, container, index) => join(subPaths, volume, container, String(index)),
  };
}

/** Except with --adopt-pods, volumes that may hold secrets are below this directory, which is one tmpfs for the whole kubelet. */
export function secretRoot(rootDirectory: string): string {
  return join(rootDirectory, 'memory');
}
