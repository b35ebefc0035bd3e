import type { Cluster, DaemonLog } from '@wherry/lab';
import { DEFAULT_CLUSTER } from '@wherry/presets';
import { whatALoadLacks } from '../containers/foresee.ts';
import { serviceCertificate } from '../daemons/keys.ts';
import type { SimulatedProcess } from '../process/process.ts';
import type { SimulatedCluster } from './cluster.ts';
import { internalsOf } from './internals.ts';
import { reach } from './reach.ts';
import { isStarting, unreadiness, untilHealthy } from './readiness.ts';

/**
 * The simulation's implementation of `Cluster`.
 * @param command the commands are a layer above this one, and are loaded with the first that runs
 */
export function asCluster(cluster: SimulatedCluster, command: Cluster['command']): Cluster {
  const { store, nodes, faults } = cluster;
  const processes = () => [...cluster.processes.values()];
  return {
    ...DEFAULT_CLUSTER,
    folder: '/simulated',
    async setup() {
      const { profile, failures = 'upstream', mitigations, bugs } = cluster.settings;
      return { profile, failures, mitigations, bugs };
    },
    // Only a daemon with a budget is charged for its memory.
    daemons: async () =>
      processes().map((process) => ({
        ...cluster.stateOf(process),
        ...(process.host?.budget.isLimited && process.memory),
      })),
    members: () => cluster.members(),
    async status() {
      const daemons = [];
      for (const member of await cluster.members()) {
        const problem = await unreadiness(cluster.process(member.name));
        daemons.push({ ...member, healthy: problem === undefined });
      }
      return { daemons, isIntact: true };
    },
    isStarting: (member) => isStarting(cluster.process(member)),
    untilHealthy(members, isWhole) {
      const awaited = members.map((name) => cluster.process(name)).filter((process) => !faults.hinders(process));
      return untilHealthy(cluster.world.clock, awaited, isWhole);
    },

    connect: async ({ server } = {}) => cluster.transport(server?.addresses[0]),
    command,
    reach: (service, client, lost) => reach(cluster, service, client, lost),
    certificate: async (dnsName) => serviceCertificate(dnsName),

    logs: async () => processes().map(logOf),
    async metrics(member) {
      const { host, state } = cluster.process(member);
      if (host === undefined || state === 'paused') {
        throw new Error('no answer');
      }
      return host.metrics.registry.metrics();
    },
    schedulerUrls: async () =>
      processes().flatMap(({ spec }) => (spec.kind === 'scheduler' ? [`https://${spec.addresses[0]}`] : [])),
    storeHashes: () => store.hashes(),
    storedObjects: (path) => store.storedObjects(path),
    storedHistory: (prefixes, afterRevision) => store.storedHistory(prefixes, afterRevision),
    observeContainers: () =>
      cluster.settings.nodes === 0 ? undefined : { start() {}, async stop() {}, runs: nodes.runs },
    whatIsNotSimulated: whatALoadLacks,
    internals: internalsOf(cluster),

    faults,
    planFault: (request, id) => faults.plan(request, id),
    ...faults.target,
    async loseData(member) {
      store.loseData(member);
      return undefined;
    },
  };
}

/** The cursors of this log count lines. */
function logOf({ name, log }: SimulatedProcess): DaemonLog {
  const read = async (from: number) => ({ ...log.kept(from), next: log.count });
  return {
    member: name,
    name,
    end: async () => log.count,
    read,
    tail: (count) => read(Math.max(0, log.count - count)),
  };
}
