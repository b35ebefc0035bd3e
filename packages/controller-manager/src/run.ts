import { type ApiClient, LeaderElector, type Platform, serveSecurePort } from '@wherry/client';
import { bugParts, Health, type Host } from '@wherry/daemon';
import { bugs } from './bugs.ts';
import { chosenControllers } from './controllers.ts';
import { type Files, type Flags, parseOptions } from './flags.ts';
import { startControllers } from './manager.ts';
import type { ControllerContext } from './runtime/context.ts';

export const NAME = 'kube-controller-manager';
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
  const client = platform.connect(values.kubeconfig, { userAgent: NAME, connectionsMax: CONNECTIONS_MAX, metrics });
  const leading = metrics.gauge('leader_election_master_status', 'Whether this process leads', ['name']);
  leading.set({ name: NAME }, 0);
  await serveSecurePort(values, host, platform, new Health());
  const gated = host.disabledGates?.has('DynamicResourceAllocation') ? ['-resourceclaim-controller'] : [];
  const controllers = chosenControllers([...values.controllers, ...gated]);
  const lead = (): void => {
    leading.set({ name: NAME }, 1);
    startControllers({ ...host, parts, client, options, controllers, runHostCommand, cryptography, listMachines });
  };
  if (!values['leader-elect']) {
    lead();
    return;
  }
  // A separate client, as upstream: lease renewals must not queue behind thousands of pod creations.
  const electionClient = platform.connect(values.kubeconfig, { userAgent: `${NAME}/leader-election` });
  elect(values, host, platform, electionClient, lead);
}

/** Losing the lease stops all controllers at once, because another leader may already be running. */
function elect(values: Flags, host: Host, { hostname }: Platform, client: ApiClient, lead: () => void): void {
  const { clock, random, logger, scope } = host;
  const elector = new LeaderElector({
    client,
    clock,
    random,
    logger,
    namespace: values['leader-elect-resource-namespace'],
    name: values['leader-elect-resource-name'],
    identity: `${hostname}_${random.uuid()}`,
    leaseDurationMs: values['leader-elect-lease-duration'],
    renewDeadlineMs: values['leader-elect-renew-deadline'],
    retryPeriodMs: values['leader-elect-retry-period'],
  });
  elector.run(scope, lead, (reason) => host.restart(`leader election lost: ${reason}`));
}

function readFiles(values: Flags, { readFile }: Platform): Files {
  const text = (path: string | undefined) => (path === undefined ? undefined : String(readFile(path)));
  const cert = text(values['cluster-signing-cert-file']);
  const key = text(values['cluster-signing-key-file']);
  return {
    rootCa: text(values['root-ca-file']),
    serviceAccountKey: text(values['service-account-private-key-file']),
    clusterSigning: cert === undefined || key === undefined ? undefined : { cert, key },
  };
}
