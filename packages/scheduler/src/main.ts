import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import {
  createClient,
  DelegatedAccess,
  InformerFactory,
  type LeaderElectionOptions,
  LeaderElector,
  readConnection,
  SeriesRecorder,
} from '@wherry/client';
import {
  type FlagSpec,
  type FlagValues,
  Health,
  type Host,
  type OpsServerOptions,
  runDaemon,
  startOpsServer,
} from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import { defaultProfile, makeProfile } from './configuration/profiles.ts';
import { AttemptLog } from './explanation/attempt-log.ts';
import { QUEUE_LIMITS } from './queue/scheduling-queue.ts';
import { attemptsEndpoint } from './serving/attempts-endpoint.ts';
import { type SchedulingSettings, startScheduling } from './start-scheduling.ts';

const flags = {
  config: { kind: 'string', optional: true, help: 'KubeSchedulerConfiguration file; its settings override flags' },
  kubeconfig: { kind: 'string', optional: true, help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'string', default: '0.0.0.0', help: 'address of /healthz, /livez, /readyz and /metrics' },
  'secure-port': {
    kind: 'integer',
    default: 10259,
    min: 0,
    max: 65535,
    help: 'port for health checks, metrics and /attempts',
  },
  'tls-cert-file': { kind: 'string', optional: true, help: 'certificate for --secure-port; plain HTTP if not set' },
  'tls-private-key-file': { kind: 'string', optional: true, help: 'private key for --tls-cert-file' },
  'client-ca-file': {
    kind: 'string',
    optional: true,
    help: 'CA for client certificates on /attempts; bearer tokens are accepted too',
  },
  'leader-elect': { kind: 'boolean', default: true, help: 'schedule only while holding the lease' },
  'leader-elect-lease-duration': {
    kind: 'duration',
    default: 15_000,
    help: 'how long after the last renewal another candidate may take the lease',
  },
  'leader-elect-renew-deadline': {
    kind: 'duration',
    default: 10_000,
    help: 'how long the leader tries to renew the lease before it stops leading',
  },
  'leader-elect-retry-period': {
    kind: 'duration',
    default: 2_000,
    help: 'interval between attempts to acquire or renew the lease',
  },
  'leader-elect-resource-name': { kind: 'string', default: 'kube-scheduler', help: 'name of the lease' },
  'leader-elect-resource-namespace': { kind: 'string', default: 'kube-system', help: 'namespace of the lease' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

const NAME = 'kube-scheduler';
/** More concurrent requests cost the API server memory without completing sooner. */
const CONNECTIONS_MAX = 32;

runDaemon({ name: NAME, flags, featureGates: ['DynamicResourceAllocation'], cachesPods: true, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const settings = await readSettings(flags, host);
  const connection = readConnection(settings.kubeconfig);
  const client = createClient(
    { ...connection, faults: host.faults, userAgent: NAME, connectionsMax: CONNECTIONS_MAX },
    metrics,
  );
  scope.onClose(() => client.close());
  const informers = new InformerFactory({ client, clock, random, logger, scope });
  const isBusy = (): boolean => scheduling.isBinding();
  const events = new Map(
    settings.profiles.map(({ schedulerName: component }) => [
      component,
      new SeriesRecorder({ client, clock, logger, scope, component, host: hostname(), isBusy }),
    ]),
  );
  const attempts = new AttemptLog();
  const parts = { settings, attempts, client, informers, events, clock, random, logger, metrics, scope };
  const scheduling = startScheduling(parts);
  const health = new Health();
  health.addReady('informer-sync', () => (scheduling.hasSynced() ? undefined : 'caches have not synced'));
  const secure = tlsOptions(flags);
  const ops = await startOpsServer({
    host: flags['bind-address'],
    port: flags['secure-port'],
    health,
    metrics,
    extra: attemptsEndpoint(attempts, new DelegatedAccess(client, clock), secure.tls?.clientCa),
    ...secure,
  });
  scope.onClose(() => ops.close());
  const { election } = settings;
  if (!election.enabled) {
    scheduling.lead();
    return;
  }
  // A separate client, as upstream: lease renewals must not queue behind thousands of bindings.
  const electionClient = createClient({ ...connection, faults: host.faults, userAgent: `${NAME}/leader-election` });
  scope.onClose(() => electionClient.close());
  const elector = new LeaderElector({
    client: electionClient,
    clock,
    random,
    logger,
    identity: `${hostname()}_${random.uuid()}`,
    ...election.lease,
  });
  // Restart after losing the lease: a follower must not keep pods that were assumed but never bound.
  elector.run(scope, scheduling.lead, (reason) => host.restart(reason));
}

interface Settings extends SchedulingSettings {
  readonly kubeconfig: string;
  readonly election: { readonly enabled: boolean; readonly lease: LeaseSettings };
}

type LeaseSettings = Pick<
  LeaderElectionOptions,
  'namespace' | 'name' | 'leaseDurationMs' | 'renewDeadlineMs' | 'retryPeriodMs'
>;

async function readSettings(flags: Flags, { scope, disabledGates }: Host): Promise<Settings> {
  // Most schedulers have no configuration file, so its parser is loaded on demand.
  const read =
    flags.config === undefined
      ? undefined
      : (await import('./configuration/read.ts')).readConfiguration(readFileSync(flags.config), disabledGates);
  const { clientConnection, leaderElection = {}, extenders = [] } = read?.configuration ?? {};
  const kubeconfig = clientConnection?.kubeconfig || flags.kubeconfig;
  if (kubeconfig === undefined) throw new Error('--kubeconfig is required, or clientConnection.kubeconfig in --config');
  // Loaded only if needed, since it brings undici.
  const connected =
    extenders.length === 0 ? [] : extenders.map((await import('./extenders/connect.ts')).connectExtender);
  for (const { close } of connected) scope.onClose(close);
  const duration = (text: string | undefined, given: number): number => parseDuration(text ?? '') ?? given;
  return {
    kubeconfig,
    profiles: read?.profiles ?? [disabledGates?.size ? makeProfile({}, { disabledGates }) : defaultProfile],
    extenders: connected.map(({ extender }) => extender),
    limits: { ...QUEUE_LIMITS, ...read?.limits },
    election: {
      enabled: leaderElection.leaderElect ?? flags['leader-elect'],
      lease: {
        namespace: leaderElection.resourceNamespace ?? flags['leader-elect-resource-namespace'],
        name: leaderElection.resourceName ?? flags['leader-elect-resource-name'],
        leaseDurationMs: duration(leaderElection.leaseDuration, flags['leader-elect-lease-duration']),
        renewDeadlineMs: duration(leaderElection.renewDeadline, flags['leader-elect-renew-deadline']),
        retryPeriodMs: duration(leaderElection.retryPeriod, flags['leader-elect-retry-period']),
      },
    },
  };
}

function tlsOptions(flags: Flags): Pick<OpsServerOptions, 'tls'> {
  const cert = flags['tls-cert-file'];
  const key = flags['tls-private-key-file'];
  if (cert === undefined || key === undefined) return {};
  const caFile = flags['client-ca-file'];
  const clientCa = caFile === undefined ? {} : { clientCa: readFileSync(caFile, 'utf8') };
  return { tls: { cert: readFileSync(cert, 'utf8'), key: readFileSync(key, 'utf8'), ...clientCa } };
}
