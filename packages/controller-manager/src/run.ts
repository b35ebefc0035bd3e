import {
  ClientThrottle,
  EventRecorder,
  LeaderElector,
  leaderConnections,
  onLeaseLost,
  type Platform,
  serveSecurePort,
} from '@wherry/client';
import { bugParts, Health, type Host } from '@wherry/daemon';
import { explaining, parseCertificates } from '@wherry/formats';
import { bugs } from './bugs.ts';
import { chosenControllers } from './controllers.ts';
import { type Files, type Flags, parseOptions } from './flags.ts';
import { startControllers } from './manager.ts';
import { failureChoices } from './mitigations.ts';
import type { ControllerContext } from './runtime/context.ts';
import { ControllerClients, USER_AGENT } from './runtime/controller-clients.ts';
import type { ControllerDescriptor } from './runtime/descriptor.ts';
import { readSigningFiles } from './signing-files.ts';
import { startChecked } from './start-checks.ts';

export const NAME = USER_AGENT;
/** More concurrent requests cost the API server memory without completing sooner. */
const CONNECTIONS_MAX = 32;

interface ManagerPlatform
  extends Platform,
    Pick<ControllerContext, 'runHostCommand' | 'cryptography' | 'listMachines'> {
  /** The CA of a kubeconfig's cluster. */
  readonly authorityOf?: (kubeconfig: string) => string | undefined;
}

/** The whole controller-manager, for `main.ts` and for the simulation. */
export async function runControllerManager(values: Flags, host: Host, platform: ManagerPlatform): Promise<void> {
  const { metrics } = host;
  const { runHostCommand, cryptography, listMachines } = platform;
  const parts = bugParts(bugs, values.bug, host.faults);
  const { limit, releasesLease, rules } = failureChoices(values, host);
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
  const health = new Health(values['withhold-health-reasons']);
  await serveSecurePort(values, host, platform, health);
  // Upstream reads the port's files first, so they are the ones that a missing folder is reported by.
  const { checkFiles, ...files } = readFiles(values, host, platform);
  const options = parseOptions(values, files, host);
  const controllers = chosenControllers(values.controllers, host);
  if (!values['enable-garbage-collector']) {
    controllers.delete('garbage-collector-controller');
  }
  const start = async (waitMsMax: number | undefined): Promise<void> => {
    await prepareAccounts(clients, [...controllers.values()], host, waitMsMax).catch((error: unknown) => {
      host.scope.signal.throwIfAborted();
      host.logger.warn({ err: error }, 'cannot prepare the accounts, starting without them');
    });
    // As upstream's, these checks tell only which controllers run.
    for (const name of controllers.keys()) {
      health.addReady(name, () => undefined);
    }
    startControllers({
      ...host,
      ...rules,
      parts,
      clients,
      options,
      controllers,
      runHostCommand,
      cryptography,
      listMachines,
    });
  };
  const secondAttemptMs = host.clock.monotonicMs() + values['leader-elect-retry-period'];
  const lead = (): void => {
    leading.set({ name: NAME }, 1);
    // A standby that takes over later must be as slow as upstream's.
    const waitMsMax = host.clock.monotonicMs() < secondAttemptMs ? values['max-startup-wait'] : undefined;
    const manager = { clients, options, controllers, checkFiles };
    host.scope.run('start', () => startChecked(manager, host, () => start(waitMsMax)));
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
    events: new EventRecorder({ ...host, client: clients.manager, component: NAME }),
  });
  health.addReady('leaderElection', () => elector.problem);
  elector.run(host.scope, lead, onLeaseLost(host));
}

/** After `waitMsMax`, or when an administrator ends the back-offs, the remaining accounts are created at once. */
async function prepareAccounts(
  clients: ControllerClients,
  descriptors: readonly ControllerDescriptor[],
  { clock, scope }: Host,
  waitMsMax: number | undefined,
): Promise<void> {
  const overdue = new AbortController();
  const timer = waitMsMax === undefined ? undefined : clock.setTimer(waitMsMax, () => overdue.abort());
  const ended = AbortSignal.any([overdue.signal, clock.nextBackoffEnd?.() ?? overdue.signal]);
  try {
    await clients.prepareAccounts(descriptors, AbortSignal.any([scope.signal, ended]));
  } catch (error) {
    if (!ended.aborted) {
      throw error;
    }
    await clients.createAccounts(descriptors, scope.signal);
  } finally {
    timer?.cancel();
  }
}

function readFiles(values: Flags, host: Host, platform: ManagerPlatform): Files & { checkFiles(): void } {
  const { 'root-ca-file': caPath, 'service-account-private-key-file': keyPath } = values;
  const caFailure = `error parsing root-ca-file at ${caPath}`;
  const keyFailure = `error reading key for service account token controller: error reading private key file ${keyPath}`;
  const rootCa = caPath ? explaining(caFailure, () => String(platform.readFile(caPath))) : undefined;
  const key = keyPath ? explaining(keyFailure, () => String(platform.readFile(keyPath))) : undefined;
  return {
    rootCa: rootCa ?? platform.authorityOf?.(values.kubeconfig),
    serviceAccountKey: key,
    clusterSigning: readSigningFiles(values, host, platform),
    checkFiles() {
      if (key !== undefined) {
        explaining(keyFailure, () => platform.cryptography.tokenSigner(key));
      }
      if (rootCa !== undefined) {
        explaining(caFailure, () => parseCertificates(rootCa));
      }
    },
  };
}
