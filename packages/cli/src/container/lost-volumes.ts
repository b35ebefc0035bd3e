import { existsSync } from 'node:fs';
import type { ClusterLayout, Context } from '@wherry/clusters/home';

/**
 * Call this for a cluster that keeps its data in Docker volumes and has none. It warns if the cluster's kubeconfig
 * shows that the cluster has run before.
 */
export function warnOfLostVolumes({ terminal }: Context, { name, kubeconfig }: ClusterLayout): void {
  if (existsSync(kubeconfig)) {
    terminal.err(`Warning: the Docker volumes of cluster "${name}" were removed, as by a prune: it starts empty`);
  }
}
