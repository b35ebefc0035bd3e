import type { ExperimentCluster } from '@wherry/lab';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { runCommand } from '../commands/run-command.ts';

/** A simulated cluster as experiments see it. */
export function experimentCluster(cluster: SimulatedCluster, signal: AbortSignal): ExperimentCluster {
  const { store } = cluster;
  return {
    folder: '/simulated',
    members: () => cluster.members(),
    command: (words) => runCommand(cluster, words, signal),
    connect: async ({ server } = {}) => cluster.transport(server?.addresses[0]),
    async metrics(member) {
      const { host, state } = cluster.process(member);
      if (host === undefined || state === 'paused') throw new Error('no answer');
      return host.metrics.registry.metrics();
    },
    storeHashes: () => store.hashes(),
    storedObjects: (path) => store.storedObjects(path),
    storedHistory: (prefixes, afterRevision) => store.storedHistory(prefixes, afterRevision),
    logs: async () =>
      [...cluster.processes.values()].map(({ name, log }) => ({
        member: name,
        name,
        end: async () => log.count,
        read: async (from) => ({ lines: log.lines(from), next: log.count }),
      })),
    reach: () => Promise.reject(new Error('The simulated nodes carry no traffic')),
    certificate: () => Promise.reject(new Error('A simulated cluster has no TLS')),
  };
}
