// Where a node keeps its containers' logs, as collectors expect it.
// Upstream: pkg/kubelet/kuberuntime/helpers.go and legacy.go.
import type { PodIdentity } from '../../runtime/runtime.ts';

export interface LogDirectories {
  /** What pods and the kubelet's /logs see as /var/log. It has the directory `containers`. */
  readonly node: string;
  /** Has a directory for each pod. */
  readonly pods: string;
}

const VAR_LOG = '/var/log';
const FILE_NAME_CHARS_MAX = 255;

/** The name of a container's link in /var/log/containers. */
export function linkName(pod: PodIdentity, container: { readonly name: string; readonly id: string }): string {
  const name = `${pod.name}_${pod.namespace}_${container.name}-${container.id}`;
  return `${name.slice(0, FILE_NAME_CHARS_MAX - '.log'.length)}.log`;
}

/**
 * The path on this machine for a hostPath. Only /var/log itself, /var/log/pods and /var/log/containers are mapped to the
 * node's directory. Other paths, such as /var/log/journal, stay the machine's.
 */
export function realLogPath(path: string, { node }: LogDirectories): string {
  const isMapped = /^\/var\/log(\/?$|\/(pods|containers)(\/|$))/.test(path);
  return isMapped ? node + path.slice(VAR_LOG.length) : path;
}

/** A path on this machine as the node's pods see it. */
export function logPathForPods(path: string, { node }: LogDirectories): string {
  return path.startsWith(`${node}/`) ? VAR_LOG + path.slice(node.length) : path;
}

/**
 * How many runs a container has had, by the names of the files in its log directory. A rotated file counts too.
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, calcRestartCountByLogDir.
 */
export function runCountOf(fileNames: readonly string[]): number {
  let count = 0;
  for (const name of fileNames) {
    // A restart count is an int32.
    const attempt = /^(\d{1,9})\.log/.exec(name)?.[1];
    if (attempt !== undefined) {
      count = Math.max(count, Number(attempt) + 1);
    }
  }
  return count;
}
