import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { type ApiClient, createClient, LeaderElector, readConnection } from '@wherry/client';
import { bugParts, Health, type Host, runDaemon, startOpsServer } from '@wherry/daemon';
import { bugs } from './bugs.ts';
import { chosenControllers } from './controllers.ts';
import { type Files, type Flags, flags, parseOptions } from './flags.ts';
import { startControllers } from './manager.ts';
import { runHostCommand } from './runtime/host-commands.ts';

const NAME = 'kube-controller-manager';
/** More concurrent requests cost the API server memory without completing sooner. */
const CONNECTIONS_MAX = 32;

runDaemon({ name: NAME, flags, featureGates: ['DynamicResourceAllocation'], cachesPods: true, start });

async function start(values: Flags, host: Host): Promise<void> {
  const { scope, logger, metrics } = host;
  const options = parseOptions(values, readFiles(values));
  const parts = bugParts(bugs, values.bug, host.faults);
  const connection = readConnection(values.kubeconfig);
  const client = createClient(
    { ...connection, faults: host.faults, userAgent: NAME, connectionsMax: CONNECTIONS_MAX },
    metrics,
  );
  scope.onClose(() => client.close());
  const health = new Health();
  const leading = metrics.gauge('leader_election_master_status', 'Whether this process leads', ['name']);
  leading.set({ name: NAME }, 0);
  const tls = readServingCertificate(values);
  const ops = await startOpsServer({
    host: values['bind-address'],
    port: values['secure-port'],
    health,
    metrics,
    ...(tls !== undefined && { tls }),
  });
  scope.onClose(() => ops.close());
  logger.info({ address: ops.address }, 'serving health and metrics');
  const gated = host.disabledGates?.has('DynamicResourceAllocation') ? ['-resourceclaim-controller'] : [];
  const controllers = chosenControllers([...values.controllers, ...gated]);
  const lead = (): void => {
    leading.set({ name: NAME }, 1);
    startControllers({ ...host, parts, client, options, controllers, runHostCommand });
  };
  if (!values['leader-elect']) {
    lead();
    return;
  }
  // A separate client, as upstream: lease renewals must not queue behind thousands of pod creations.
  const electionClient = createClient({ ...connection, faults: host.faults, userAgent: `${NAME}/leader-election` });
  scope.onClose(() => electionClient.close());
  elect(values, host, electionClient, lead);
}

/** Losing the lease stops all controllers at once, because another leader may already be running. */
function elect(values: Flags, host: Host, client: ApiClient, lead: () => void): void {
  const { clock, random, logger, scope } = host;
  const elector = new LeaderElector({
    client,
    clock,
    random,
    logger,
    namespace: values['leader-elect-resource-namespace'],
    name: values['leader-elect-resource-name'],
    identity: `${hostname()}_${random.uuid()}`,
    leaseDurationMs: values['leader-elect-lease-duration'],
    renewDeadlineMs: values['leader-elect-renew-deadline'],
    retryPeriodMs: values['leader-elect-retry-period'],
  });
  elector.run(scope, lead, (reason) => host.restart(`leader election lost: ${reason}`));
}

function readFiles(values: Flags): Files {
  const text = (path: string | undefined) => (path === undefined ? undefined : readFileSync(path, 'utf8'));
  const cert = text(values['cluster-signing-cert-file']);
  const key = text(values['cluster-signing-key-file']);
  return {
    rootCa: text(values['root-ca-file']),
    serviceAccountKey: text(values['service-account-private-key-file']),
    clusterSigning: cert === undefined || key === undefined ? undefined : { cert, key },
  };
}

function readServingCertificate(values: Flags): { readonly cert: string; readonly key: string } | undefined {
  const { 'tls-cert-file': cert, 'tls-private-key-file': key } = values;
  if (cert === undefined || key === undefined) return undefined;
  return { cert: readFileSync(cert, 'utf8'), key: readFileSync(key, 'utf8') };
}
