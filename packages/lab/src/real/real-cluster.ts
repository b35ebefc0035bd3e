import { stat } from 'node:fs/promises';
import { undiciTransport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { serviceCertificate } from '@wherry/pki';
import { ContainerObserver } from '../checks/container-observer.ts';
import type { ExperimentCluster } from '../cluster/experiment-cluster.ts';
import type { LabCluster } from '../cluster/lab-cluster.ts';
import type { Experiment } from '../experiments/experiment.ts';
import { type Journal, journaledCluster } from '../guest/journal.ts';
import { nodePortUrl } from '../load/node-port-url.ts';
import { type PlayedOptions, playExperiment } from '../play/play-experiment.ts';
import { Rotations, readLines } from '../record/read-logs.ts';
import type { RunResult } from '../run/result.ts';
import { httpVisit } from './node-port.ts';
import { reloadingTransport } from './reloading-client.ts';

interface RealOptions extends Omit<PlayedOptions, 'cluster' | 'isGuest'> {
  readonly cluster: LabCluster;
  /** For a cluster that the run did not make. */
  readonly journal?: Journal | undefined;
}

/** `playExperiment` on a cluster of real processes. */
export function runExperiment(experiment: Experiment, { journal, ...options }: RealOptions): Promise<RunResult> {
  const cluster = realCluster(options.cluster, options.clock);
  const visited = journal && { cluster: journaledCluster(cluster, journal), isGuest: true };
  return playExperiment(experiment, { ...options, cluster, ...visited });
}

/** Reaches a cluster with the sockets and files of Node.js. */
export function realCluster(cluster: LabCluster, clock: Clock): ExperimentCluster {
  const rotations = new Rotations();
  return {
    ...cluster,
    members: () => cluster.members(),
    command: (words) => cluster.command(words),
    async connect({ server, clients } = {}) {
      const direct = server && { server: `https://${server.addresses[0]}`, tlsServerName: 'kubernetes' };
      const connection = async () => ({ ...(await cluster.connection()), ...direct });
      if (clients !== undefined) return undiciTransport({ ...(await connection()), connectionsMax: clients });
      return reloadingTransport({ connection }, clock);
    },
    logs: async () =>
      (await cluster.logs()).map(({ member, path }) => ({
        member,
        name: path,
        async end() {
          rotations.hasHappened(path);
          return (await stat(path)).size;
        },
        async read(from) {
          const isRotated = rotations.hasHappened(path);
          const read = await readLines(path, isRotated ? 0 : from);
          return { ...read, isCut: read.isCut || isRotated };
        },
      })),
    reach: async (service, client) => httpVisit(await nodePortUrl(client, service)),
    observeContainers() {
      const containers = cluster.containers?.();
      return containers && new ContainerObserver(containers, clock);
    },
    certificate: (dnsName) => serviceCertificate(dnsName, clock.now()),
  };
}
