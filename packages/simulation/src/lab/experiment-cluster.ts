import type { DaemonState, ExperimentCluster } from '@wherry/lab';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { reach } from '../cluster/reach.ts';
import { isStarting } from '../cluster/readiness.ts';
import { whatALoadLacks } from '../containers/foresee.ts';
import { serviceCertificate } from '../daemons/keys.ts';
import type { SimulatedProcess } from '../process/process.ts';
import { internalsOf } from './internals.ts';
import { type ReadableFiles, readSource, runCommand } from './lazy-commands.ts';

/**
 * A simulated cluster as experiments see it.
 * @param files what its commands can read; by default nothing
 */
export function experimentCluster(
  cluster: SimulatedCluster,
  signal: AbortSignal,
  files?: ReadableFiles,
): ExperimentCluster {
  const { store, nodes } = cluster;
  return {
    folder: '/simulated',
    members: () => cluster.members(),
    daemons: () => [...cluster.processes.values()].map(stateOf),
    isStarting: (member) => isStarting(cluster.process(member)),
    command: (words) => runCommand(cluster, words, signal, files),
    ...(files && { readSource: (...args) => cluster.world.timeline.held(readSource(files, ...args)) }),
    whatIsNotSimulated: whatALoadLacks,
    connect: async ({ server } = {}) => cluster.transport(server?.addresses[0]),
    async metrics(member) {
      const { host, state } = cluster.process(member);
      if (host === undefined || state === 'paused') throw new Error('no answer');
      return host.metrics.registry.metrics();
    },
    internals: internalsOf(cluster),
    storeHashes: () => store.hashes(),
    storedObjects: (path) => store.storedObjects(path),
    storedHistory: (prefixes, afterRevision) => store.storedHistory(prefixes, afterRevision),
    logs: async () =>
      [...cluster.processes.values()].map(({ name, log }) => ({
        member: name,
        name,
        end: async () => log.count,
        read: async (from) => ({ ...log.kept(from), next: log.count }),
      })),
    reach: (service, client) => reach(cluster, service, client),
    observeContainers: () =>
      cluster.settings.nodes === 0 ? undefined : { start() {}, async stop() {}, runs: nodes.runs },
    certificate: async (dnsName) => serviceCertificate(dnsName),
  };
}

/** Only a daemon with a budget is charged for its memory. */
function stateOf(process: SimulatedProcess): DaemonState {
  const { name, spec, state, host } = process;
  return { name, kind: spec.kind, state, ...(host?.budget.isLimited && process.memory) };
}
