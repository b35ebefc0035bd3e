// Plugin manifests assume that the kubelet's root directory is /var/lib/kubelet. Nodes that share a host cannot all use
// that path, so each maps it to its own root directory.
import { join } from 'node:path';

export const KUBELET_ROOT = '/var/lib/kubelet';

function rebase(path: string, from: string, to: string): string {
  return path === from || path.startsWith(`${from}/`) ? join(to, path.slice(from.length)) : path;
}

/** The path on this node for a path in a manifest. */
export function realPath(path: string, rootDirectory: string): string {
  return rebase(path, KUBELET_ROOT, rootDirectory);
}

/** A node path as a plugin sees it, judging by the path of the plugin's own socket. */
export function pathForPlugin(path: string, rootDirectory: string, endpoint: string): string {
  return endpoint.startsWith(`${KUBELET_ROOT}/`) ? rebase(path, rootDirectory, KUBELET_ROOT) : path;
}
