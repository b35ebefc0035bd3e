import {
  type ApiClient,
  ClientThrottle,
  DelegatedAccess,
  EventRecorder,
  fileWarnings,
  InformerFactory,
  type LeaderElectionOptions,
  LeaderElector,
  leaderConnections,
  onLeaseLost,
  type Platform,
  type RequestLimit,
  SeriesRecorder,
  serveSecurePort,
} from '@wherry/client';
import { CONFIG_BYTES_MAX, Health, type Host, type Loaded } from '@wherry/daemon';
import { messageOf, parseDuration } from '@wherry/formats';
import type { ExtenderConfiguration } from './configuration/configuration.ts';
import { defaultProfile, makeProfile } from './configuration/profiles.ts';
import type { ReadConfiguration } from './configuration/read.ts';
import { attemptsJson } from './explanation/attempt-json.ts';
import { AttemptLog } from './explanation/attempt-log.ts';
import type { Flags } from './flags.ts';
import { queueLimits, schedulerLimit, waitLengths } from './mitigations.ts';
import type { attemptsEndpoint } from './serving/attempts-endpoint.ts';
import { type SchedulingSettings, startScheduling } from './start-scheduling.ts';

export const NAME = 'kube-scheduler';
/** More concurrent requests cost the API server memory without completing sooner. */
const CONNECTIONS_MAX = 32;

export interface SchedulerPlatform extends Platform {
  /** Absent where there is no HTTP server. */
  readonly attemptsEndpoint?: typeof attemptsEndpoint;
  /** A platform that serves `/attempts` by other means is handed the function that answers for a pod. */
  readonly serveAttempts?: (answer: (pod: string) => object) => void;
  readonly loaded: Loaded;
  /** Connects to the extenders of a configuration file. */
  connectExtenders(configured: readonly ExtenderConfiguration[]): Promise<SchedulingSettings['extenders']>;
}

/** The whole scheduler, for `main.ts` and for the simulation. */
export async function runScheduler(flags: Flags, host: Host, platform: SchedulerPlatform): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const settings = await readSettings(flags, host, platform);
  const connections = leaderConnections(host, platform, settings.kubeconfig);
  let connection: ApiClient;
  try {
    connection = connections.connect({ userAgent: NAME, connectionsMax: CONNECTIONS_MAX, metrics });
  } catch (cause) {
    if (flags.config === undefined || settings.kubeconfig === flags.kubeconfig) {
      throw cause;
    }
    throw new Error(`${flags.config}: clientConnection.kubeconfig: ${messageOf(cause)}`, { cause });
  }
  const throttle = new ClientThrottle(host);
  const client = throttle.limited(connection, settings.limit);
  // Events have a limit of their own, as upstream, so they take nothing from the bindings.
  const eventClient = throttle.limited(connection, settings.limit);
  const informers = new InformerFactory({ ...host, client });
  const isBusy = (): boolean => scheduling.isBinding();
  const events = new Map(
    settings.profiles.map(({ schedulerName: component }) => [
      component,
      new SeriesRecorder({ ...host, client: eventClient, component, host: platform.hostname, isBusy }),
    ]),
  );
  const attempts = new AttemptLog();
  const scheduling = startScheduling({
    settings,
    attempts,
    client,
    informers,
    events,
    clock,
    random,
    logger,
    metrics,
    scope,
    loaded: platform.loaded,
  });
  const health = new Health(flags['withhold-health-reasons']);
  const isSynced = () => (scheduling.hasSynced() ? undefined : 'caches have not synced');
  health.addReadyzOnly('informer-sync', isSynced);
  health.addReadyzOnly('sched-handler-sync', isSynced);
  health.addReadyzOnly('shutdown', () => (scope.signal.aborted ? 'process is shutting down' : undefined));
  platform.serveAttempts?.((pod) => attemptsJson(attempts, pod));
  await serveSecurePort({ ...flags, profiling: settings.profiling }, host, platform, health, (clientCa) =>
    platform.attemptsEndpoint?.(attempts, new DelegatedAccess(connection, clock), clientCa, scheduling.pods),
  );
  const { election } = settings;
  if (!election.enabled) {
    scheduling.lead();
    return;
  }
  checkLease(election.lease);
  const electionClient = connections.forElection(connection, `${NAME}/leader-election`);
  const elector = new LeaderElector({
    ...host,
    client: throttle.limited(electionClient, settings.limit),
    identity: `${platform.hostname}_${random.uuid()}`,
    ...election.lease,
    events: new EventRecorder({ ...host, client: eventClient, component: settings.profiles[0]?.schedulerName ?? NAME }),
  });
  health.addReady('leaderElection', () => elector.problem);
  scope.run('stand for election', async (signal) => {
    // After an outage, the expiry of the predecessor's Lease therefore comes on top of the informers' back-off.
    await scheduling.synced(signal);
    elector.run(scope, scheduling.lead, onLeaseLost(host, 'Leaderelection lost'));
  });
}

interface Settings extends SchedulingSettings {
  readonly kubeconfig: string;
  readonly limit: RequestLimit | undefined;
  readonly profiling: boolean;
  readonly election: { readonly enabled: boolean; readonly lease: LeaseSettings };
}

type LeaseSettings = Pick<
  LeaderElectionOptions,
  'namespace' | 'name' | 'leaseDurationMs' | 'renewDeadlineMs' | 'retryPeriodMs'
>;

/** Upstream: NewLeaderElector in k8s.io/client-go/tools/leaderelection. */
function checkLease({ leaseDurationMs = 0, renewDeadlineMs = 0, retryPeriodMs = 0 }: LeaseSettings): void {
  const refusal = (problem: string): Error => new Error(`couldn't create leader elector: ${problem}`);
  if (leaseDurationMs <= renewDeadlineMs) {
    throw refusal('leaseDuration must be greater than renewDeadline');
  }
  if (renewDeadlineMs <= 1.2 * retryPeriodMs) {
    throw refusal('renewDeadline must be greater than retryPeriod*JitterFactor');
  }
}

/** @throws Error that names the file of --config, if there is one */
async function readSettings(flags: Flags, host: Host, platform: SchedulerPlatform): Promise<Settings> {
  const { config: path } = flags;
  if (path === undefined) {
    return settingsOf(flags, undefined, host, platform);
  }
  // Most schedulers have no configuration file, so its parser is loaded on demand.
  const parser = await platform.loaded(import('./configuration/read.ts'));
  const source = platform.readFile(path, CONFIG_BYTES_MAX);
  try {
    const read = parser.readConfiguration(source, host.gates);
    const warn = fileWarnings(host.logger, path);
    for (const warning of read.warnings) {
      warn(warning);
    }
    const settings = await settingsOf(flags, read, host, platform);
    if (settings.election.enabled && read.configuration.leaderElection) {
      checkLease(settings.election.lease);
    }
    return settings;
  } catch (cause) {
    throw new Error(`${path}: ${messageOf(cause)}`, { cause });
  }
}

async function settingsOf(
  flags: Flags,
  read: ReadConfiguration | undefined,
  host: Host,
  platform: SchedulerPlatform,
): Promise<Settings> {
  const { gates } = host;
  const lengthOf = waitLengths(host);
  const { clientConnection, leaderElection = {}, extenders = [] } = read?.configuration ?? {};
  const hidesFlags = read !== undefined && flags['config-hides-flags'];
  const kubeconfig = clientConnection?.kubeconfig || (hidesFlags ? '' : flags.kubeconfig);
  if (kubeconfig === undefined) {
    throw new Error('--kubeconfig is required, or clientConnection.kubeconfig in --config');
  }
  const duration = (text: string | undefined, given: number): number => parseDuration(text ?? '') || given;
  return {
    kubeconfig,
    limit: schedulerLimit(flags, read?.configuration, host),
    profiling: read?.configuration.enableProfiling ?? (hidesFlags || flags.profiling),
    profiles: read?.profiles ?? [gates !== undefined ? makeProfile({}, { gates }) : defaultProfile],
    extenders: await platform.connectExtenders(extenders),
    limits: { ...queueLimits(flags, lengthOf), ...read?.limits },
    lengthOf,
    election: {
      enabled: leaderElection.leaderElect ?? flags['leader-elect'],
      lease: {
        namespace: leaderElection.resourceNamespace || flags['leader-elect-resource-namespace'],
        name: leaderElection.resourceName || flags['leader-elect-resource-name'],
        leaseDurationMs: duration(leaderElection.leaseDuration, flags['leader-elect-lease-duration']),
        renewDeadlineMs: duration(leaderElection.renewDeadline, flags['leader-elect-renew-deadline']),
        retryPeriodMs: duration(leaderElection.retryPeriod, flags['leader-elect-retry-period']),
      },
    },
  };
}
