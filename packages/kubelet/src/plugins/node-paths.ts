// Where plugins find a node's folders. Their manifests call the kubelet's root directory /var/lib/kubelet; several nodes
// that share a host cannot all have that, so each shows its own under this name to pods that mount it.
import { join } from 'node:path';

export const KUBELET_ROOT = '/var/lib/kubelet';

function moved(path: string, from: string, to: string): string {
  return path === from || path.startsWith(`${from}/`) ? join(to, path.slice(from.length)) : path;
}

/** What lies behind a path that a manifest names. */
export function realPath(path: string, rootDirectory: string): string {
  return moved(path, KUBELET_ROOT, rootDirectory);
}

/** How a plugin spells a path of the node: as it spells its own socket's. */
export function pathForPlugin(path: string, rootDirectory: string, endpoint: string): string {
  return endpoint.startsWith(`${KUBELET_ROOT}/`) ? moved(path, rootDirectory, KUBELET_ROOT) : path;
}
