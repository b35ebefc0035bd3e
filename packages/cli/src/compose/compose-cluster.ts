// A Compose project as a `Cluster`: the user's, of docker-compose.yml, or one that the lab has made (see made/).

import { type Context, quoted } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster, DaemonState } from '@wherry/lab';
import { withFaults } from '../faults/fault-lifecycle.ts';
import { type OperateOnStore, storeReading } from '../store/stored-objects.ts';
import { observeContainers } from './container-runs.ts';
import { composeFaults, fetchHits } from './faults.ts';
import { whyNotForGuest } from './guest.ts';
import { composeHealth } from './health.ts';
import { composeLogs } from './logs.ts';
import { composeOperations } from './operations.ts';
import { hasHooks, type Project } from './project.ts';
import { Ports, reachService } from './reach.ts';
import { API_PORT, SCHEDULER_PORT, STORE_PORT } from './roles.ts';

/** What differs between the user's project and one of the lab. */
export interface ComposeVariant {
  readonly project: Project;
  readonly workers: readonly string[];
  readonly hollowNodes?: number;
  /** The command that starts it when it is down, in quotation marks. */
  readonly resumeWith: string;
  /** Returns the cluster's API, folder and setup, and whatever else only this project has. */
  base(context: Context): Cluster & { readonly kubeconfig: string };
}

export function composeCluster(caller: Context, variant: ComposeVariant): Cluster {
  const ports = new Ports(variant.project);
  const cluster = withFaults(caller, (context) => partsOf(context, variant, ports));
  const { faults } = cluster;
  async function hitsOf(fault: Parameters<typeof faults.hitsOf>[0]) {
    if (faults.recorded().some(({ id }) => id === fault.id)) {
      await fetchHits(variant.project, cluster, fault);
    }
    return faults.hitsOf(fault);
  }
  return { ...cluster, faults: { ...faults, hitsOf } };
}

function partsOf(context: Context, variant: ComposeVariant, ports: Ports): Cluster {
  const { project, workers, hollowNodes = 0, resumeWith } = variant;
  const base = variant.base(context);
  const { leads, statuses, ...health } = composeHealth(context, project, ports, base);
  const serverAddress = async (name: string): Promise<string> => {
    const service = await project.serviceOf(name);
    if (service === undefined) {
      throw new Failure(`Compose project "${project.name}" has no container for ${name}`);
    }
    const { host, port } = await ports.addressOf(service, API_PORT);
    return `${host}:${port}`;
  };
  const withCount = <T extends DaemonState>(daemon: T): T =>
    daemon.kind === 'hollow-nodes' ? { ...daemon, hollowNodes } : daemon;
  const members = async () => (await health.members()).map(withCount);
  return {
    ...base,
    ...health,
    whyNotForGuest: async (need) => whyNotForGuest(need, (await project.services()).some(hasHooks)),
    daemons: async () => (await project.daemons()).map(withCount),
    members,
    async status() {
      const daemons = await statuses();
      return { daemons, isIntact: true, ...(daemons.length === 0 && { resumeWith }) };
    },

    async connect({ server, ...options } = {}) {
      const direct = server && { ...server, addresses: [await serverAddress(server.name)] };
      return base.connect({ ...options, server: direct });
    },
    reach: reachService(project, base.reach),

    logs: () => composeLogs(project),
    async schedulerUrls() {
      const running = (await project.services()).filter(
        ({ role, state }) => role === 'scheduler' && state === 'running',
      );
      // A scheduler's certificate is for 127.0.0.1.
      const tunnels = await Promise.all(running.map((service) => ports.tunnelTo(service, SCHEDULER_PORT)));
      return tunnels.map(({ host, port }) => `https://${host}:${port}`);
    },
    ...storeReading(context, operateInside(project)),
    observeContainers: () => observeContainers(context, project, workers),

    ...composeOperations(context, project, base),
    ...composeFaults(project, { ...base, members, leads }),
  };
}

/** The store trusts only its own CA, whose certificates stay in the containers. */
function operateInside(project: Project): OperateOnStore {
  return async (request) => {
    const stores = (await project.services()).filter(({ role }) => role === 'store');
    const service = stores.find(({ state }) => state === 'running');
    if (service === undefined) {
      throw new Failure('No container of the store runs');
    }
    const connection = {
      endpoints: stores.map(({ name }) => `https://${name}:${STORE_PORT}`),
      ca: '/credentials/ca.crt',
      cert: '/credentials/server.crt',
      key: '/credentials/server.key',
    };
    const argument = quoted(JSON.stringify({ ...request, connection }));
    const result = JSON.parse(
      await project.succeed(service, `node /opt/wherry/lib/programs/store/main.mjs operate ${argument}`),
    );
    if (result.error !== undefined) {
      throw new Failure(result.error);
    }
    return result;
  };
}
