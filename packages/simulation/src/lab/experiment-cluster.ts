import type { Cluster } from '@wherry/lab';
import { asCluster } from '../cluster/as-cluster.ts';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { type ReadableFiles, readSource, runCommand } from './lazy-commands.ts';

/**
 * A simulated cluster with its commands.
 * @param files what those can read; by default nothing
 */
export function experimentCluster(cluster: SimulatedCluster, signal: AbortSignal, files?: ReadableFiles): Cluster {
  return {
    ...asCluster(cluster, (words) => runCommand(cluster, words, signal, files)),
    ...(files && { readSource: (...args) => cluster.world.timeline.held(readSource(files, ...args)) }),
  };
}
