import {
  ClientThrottle,
  LeaderElector,
  leaderConnections,
  onLeaseLost,
  type Platform,
  serveSecurePort,
} from '@wherry/client';
import { bugParts, Health, type Host } from '@wherry/daemon';
import { bugs } from './bugs.ts';
import { chosenControllers } from './controllers.ts';
import { type Files, type Flags, parseOptions } from './flags.ts';
import { startControllers } from './manager.ts';
import { failureChoices } from './mitigations.ts';
import type { ControllerContext } from './runtime/context.ts';
import { ControllerClients, USER_AGENT } from './runtime/controller-clients.ts';

export const NAME = USER_AGENT;
/** More concurrent requests cost the API server memory without completing sooner. */
const CONNECTIONS_MAX = 32;

/** The whole controller-manager, for `main.ts` and for the simulation. */
export async function runControllerManager(
  values: Flags,
  host: Host,
  platform: Platform & Pick<ControllerContext, 'runHostCommand' | 'cryptography' | 'listMachines'>,
): Promise<void> {
  const { metrics } = host;
  const { runHostCommand, cryptography, listMachines } = platform;
  const options = parseOptions(values, readFiles(values, platform), host.disabledGates);
  const parts = bugParts(bugs, values.bug, host.faults);
  const { limit, releasesLease, ...choices } = failureChoices(values, host);
  const connection = { userAgent: NAME, connectionsMax: CONNECTIONS_MAX, metrics };
  const connections = leaderConnections(host, platform, values.kubeconfig);
  const client = connections.connect(connection);
  // The API server takes a client certificate before a token, so tokens need connections without one.
  const anonymous = values['use-service-account-credentials']
    ? connections.connect({ ...connection, isAnonymous: true })
    : undefined;
  const throttle = new ClientThrottle(host);
  const clients = new ControllerClients({ ...host, client, anonymous, throttle, limit });
  const leading = metrics.gauge('leader_election_master_status', 'Whether this process leads', ['name']);
  leading.set({ name: NAME }, 0);
  await serveSecurePort(values, host, platform, new Health());
  const gated = host.disabledGates?.has('DynamicResourceAllocation') ? ['-resourceclaim-controller'] : [];
  const controllers = chosenControllers([...values.controllers, ...gated]);
  const lead = (): void => {
    leading.set({ name: NAME }, 1);
    startControllers({
      ...host,
      ...choices,
      parts,
      clients,
      options,
      controllers,
      runHostCommand,
      cryptography,
      listMachines,
    });
  };
  if (!values['leader-elect']) {
    lead();
    return;
  }
  const electionClient = connections.forElection(client, `${NAME}/leader-election`);
  const elector = new LeaderElector({
    ...host,
    client: throttle.limited(electionClient, limit),
    namespace: values['leader-elect-resource-namespace'],
    name: values['leader-elect-resource-name'],
    identity: `${platform.hostname}_${host.random.uuid()}`,
    leaseDurationMs: values['leader-elect-lease-duration'],
    renewDeadlineMs: values['leader-elect-renew-deadline'],
    retryPeriodMs: values['leader-elect-retry-period'],
    releasesLease,
  });
  elector.run(host.scope, lead, onLeaseLost(host));
}

function readFiles(values: Flags, { readFile }: Platform): Files {
  const text = (path: string | undefined) => (path ? String(readFile(path)) : undefined);
  const cert = text(values['cluster-signing-cert-file']);
  const key = text(values['cluster-signing-key-file']);
  return {
    rootCa: text(values['root-ca-file']),
    serviceAccountKey: text(values['service-account-private-key-file']),
    clusterSigning: cert === undefined || key === undefined ? undefined : { cert, key },
  };
}
