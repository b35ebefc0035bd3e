import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, resolve } from 'node:path';
import {
  createClient,
  DelegatedAccess,
  InformerFactory,
  type LeaderElectionOptions,
  LeaderElector,
  loadKubeconfig,
  SeriesRecorder,
  type ServerConnection,
} from '@wherry/client';
import {
  type FlagSpec,
  type FlagValues,
  Health,
  type Host,
  type OpsServerOptions,
  runDaemon,
  type Scope,
  startOpsServer,
} from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import { defaultProfile } from './configuration/profiles.ts';
import { AttemptLog } from './explanation/attempt-log.ts';
import { connectExtender } from './extenders/connect.ts';
import { QUEUE_LIMITS } from './queue/scheduling-queue.ts';
import { attemptsEndpoint } from './serving/attempts-endpoint.ts';
import { type SchedulingSettings, startScheduling } from './start-scheduling.ts';

const flags = {
  config: { kind: 'string', optional: true, help: 'KubeSchedulerConfiguration; what it says counts more than flags' },
  kubeconfig: { kind: 'string', optional: true, help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'string', default: '0.0.0.0', help: 'address of /healthz, /livez, /readyz and /metrics' },
  'secure-port': { kind: 'integer', default: 10259, min: 0, max: 65535, help: 'port of the same' },
  'tls-cert-file': { kind: 'string', optional: true, help: 'certificate of that port; plain HTTP without' },
  'tls-private-key-file': { kind: 'string', optional: true, help: 'key of that certificate' },
  'client-ca-file': {
    kind: 'string',
    optional: true,
    help: 'authority of client certificates that open /attempts; tokens do too',
  },
  'leader-elect': { kind: 'boolean', default: true, help: 'schedule only while holding the lease' },
  'leader-elect-lease-duration': { kind: 'duration', default: 15_000, help: 'others take over after this long' },
  'leader-elect-renew-deadline': { kind: 'duration', default: 10_000, help: 'give up leadership after this long' },
  'leader-elect-retry-period': { kind: 'duration', default: 2_000, help: 'time between tries' },
  'leader-elect-resource-name': { kind: 'string', default: 'kube-scheduler', help: 'name of the lease' },
  'leader-elect-resource-namespace': { kind: 'string', default: 'kube-system', help: 'namespace of the lease' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

const NAME = 'kube-scheduler';
/** More requests at once cost the API server memory, and are answered no sooner. */
const CONNECTIONS_MAX = 32;

runDaemon({ name: NAME, flags, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const settings = await readSettings(flags, scope);
  const connection = connectionOf(settings.kubeconfig);
  const client = createClient(
    { ...connection, faults: host.faults, userAgent: NAME, connectionsMax: CONNECTIONS_MAX },
    metrics,
  );
  scope.onClose(() => client.close());
  const informers = new InformerFactory({ client, clock, random, logger, scope });
  const events = new Map(
    settings.profiles.map(({ schedulerName: component }) => [
      component,
      new SeriesRecorder({ client, clock, logger, scope, component, host: hostname() }),
    ]),
  );
  const attempts = new AttemptLog();
  const parts = { settings, attempts, client, informers, events, clock, random, logger, metrics, scope };
  const scheduling = startScheduling(parts);
  const health = new Health();
  health.addReady('informer-sync', () => (scheduling.hasSynced() ? undefined : 'caches have not synced'));
  const ops = await startOpsServer({
    host: flags['bind-address'],
    port: flags['secure-port'],
    health,
    metrics,
    extra: attemptsEndpoint(attempts, new DelegatedAccess(client, clock)),
    ...tlsOf(flags),
  });
  scope.onClose(() => ops.close());
  const { election } = settings;
  if (!election.isWanted) {
    scheduling.lead();
    return;
  }
  // A client of its own, as upstream's: a renewal must not wait behind thousands of pods that are being bound.
  const electing = createClient({ ...connection, faults: host.faults, userAgent: `${NAME}/leader-election` });
  scope.onClose(() => electing.close());
  const elector = new LeaderElector({
    client: electing,
    clock,
    random,
    logger,
    identity: `${hostname()}_${random.uuid()}`,
    ...election.lease,
  });
  // It starts from a clean picture; going on as a follower would keep assumptions that did not come true.
  elector.run(scope, scheduling.lead, (reason) => host.restart(reason));
}

interface Settings extends SchedulingSettings {
  readonly kubeconfig: string;
  readonly election: { readonly isWanted: boolean; readonly lease: LeaseSettings };
}

type LeaseSettings = Pick<
  LeaderElectionOptions,
  'namespace' | 'name' | 'leaseDurationMs' | 'renewDeadlineMs' | 'retryPeriodMs'
>;

async function readSettings(flags: Flags, scope: Scope): Promise<Settings> {
  // Most schedulers have no file: what reads one is loaded only for it.
  const read =
    flags.config === undefined
      ? undefined
      : (await import('./configuration/read.ts')).readConfiguration(readFileSync(flags.config));
  const { clientConnection, leaderElection = {}, extenders = [] } = read?.configuration ?? {};
  const kubeconfig = clientConnection?.kubeconfig || flags.kubeconfig;
  if (kubeconfig === undefined) throw new Error('--kubeconfig is required, or clientConnection.kubeconfig in --config');
  const connected = extenders.map(connectExtender);
  for (const { close } of connected) scope.onClose(close);
  const duration = (text: string | undefined, given: number): number => parseDuration(text ?? '') ?? given;
  return {
    kubeconfig,
    profiles: read?.profiles ?? [defaultProfile],
    extenders: connected.map(({ extender }) => extender),
    limits: { ...QUEUE_LIMITS, ...read?.limits },
    election: {
      isWanted: leaderElection.leaderElect ?? flags['leader-elect'],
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

function connectionOf(path: string): ServerConnection {
  return loadKubeconfig(readFileSync(path), (file) => readFileSync(resolve(dirname(path), file), 'utf8')).connection;
}

function tlsOf(flags: Flags): Pick<OpsServerOptions, 'tls'> {
  const cert = flags['tls-cert-file'];
  const key = flags['tls-private-key-file'];
  if (cert === undefined || key === undefined) return {};
  const authority = flags['client-ca-file'];
  const clientCa = authority === undefined ? {} : { clientCa: readFileSync(authority, 'utf8') };
  return { tls: { cert: readFileSync(cert, 'utf8'), key: readFileSync(key, 'utf8'), ...clientCa } };
}
