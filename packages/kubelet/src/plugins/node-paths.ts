// Plugins name paths of their node. Nodes that share a host cannot all use the same ones, so each maps them to its own.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { nodeFolderOf } from '@wherry/daemon';
import { isBelow, isOfMachine, KUBELET_ROOT } from './node-places.ts';

function rebase(path: string, from: string, to: string): string {
  return isBelow(path, from) ? join(to, path.slice(from.length)) : path;
}

/** Maps /var/lib/kubelet, which plugin manifests assume, to the node's root directory. */
export function rootedPath(path: string, rootDirectory: string): string {
  return rebase(path, KUBELET_ROOT, rootDirectory);
}

/** The path on this machine for one that a plugin names. The plugin may have made it through a hostPath volume. */
export function realPath(path: string, rootDirectory: string): string {
  if (isBelow(path, KUBELET_ROOT)) {
    return rootedPath(path, rootDirectory);
  }
  const own = join(nodeFolderOf(rootDirectory), path);
  return !isOfMachine(path) && existsSync(own) ? own : path;
}

/** A node path as a plugin sees it, judging by the path of the plugin's own socket. */
export function pathForPlugin(path: string, rootDirectory: string, endpoint: string): string {
  return endpoint.startsWith(`${KUBELET_ROOT}/`) ? rebase(path, rootDirectory, KUBELET_ROOT) : path;
}
