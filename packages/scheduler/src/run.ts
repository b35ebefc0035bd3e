import {
  DelegatedAccess,
  InformerFactory,
  type LeaderElectionOptions,
  LeaderElector,
  type Platform,
  SeriesRecorder,
  serveSecurePort,
} from '@wherry/client';
import { Health, type Host, type Loaded } from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import type { ExtenderConfiguration } from './configuration/configuration.ts';
import { defaultProfile, makeProfile } from './configuration/profiles.ts';
import { attemptsJson } from './explanation/attempt-json.ts';
import { AttemptLog } from './explanation/attempt-log.ts';
import type { Flags } from './flags.ts';
import { QUEUE_LIMITS } from './queue/scheduling-queue.ts';
import type { attemptsEndpoint } from './serving/attempts-endpoint.ts';
import { type SchedulingSettings, startScheduling } from './start-scheduling.ts';

export const NAME = 'kube-scheduler';
/** More concurrent requests cost the API server memory without completing sooner. */
const CONNECTIONS_MAX = 32;

export interface SchedulerPlatform extends Platform {
  /** Absent where there is no HTTP server. */
  readonly attemptsEndpoint?: typeof attemptsEndpoint;
  /** For a platform that serves `/attempts` by other means. */
  readonly serveAttempts?: (answer: (pod: string) => object) => void;
  readonly loaded: Loaded;
  /** Connects to the extenders of a configuration file. */
  connectExtenders(configured: readonly ExtenderConfiguration[]): Promise<SchedulingSettings['extenders']>;
}

/** The whole scheduler, for `main.ts` and for the simulation. */
export async function runScheduler(flags: Flags, host: Host, platform: SchedulerPlatform): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const settings = await readSettings(flags, host, platform);
  const client = platform.connect(settings.kubeconfig, { userAgent: NAME, connectionsMax: CONNECTIONS_MAX, metrics });
  const informers = new InformerFactory({ ...host, client });
  const isBusy = (): boolean => scheduling.isBinding();
  const events = new Map(
    settings.profiles.map(({ schedulerName: component }) => [
      component,
      new SeriesRecorder({ client, clock, logger, scope, component, host: platform.hostname, isBusy }),
    ]),
  );
  const attempts = new AttemptLog();
  const parts = { settings, attempts, client, informers, events, clock, random, logger, metrics, scope };
  const scheduling = startScheduling({ ...parts, loaded: platform.loaded });
  const health = new Health();
  health.addReady('informer-sync', () => (scheduling.hasSynced() ? undefined : 'caches have not synced'));
  platform.serveAttempts?.((pod) => attemptsJson(attempts, pod));
  await serveSecurePort(flags, host, platform, health, (clientCa) =>
    platform.attemptsEndpoint?.(attempts, new DelegatedAccess(client, clock), clientCa),
  );
  const { election } = settings;
  if (!election.enabled) {
    scheduling.lead();
    return;
  }
  // A separate client, as upstream: lease renewals must not queue behind thousands of bindings.
  const electionClient = platform.connect(settings.kubeconfig, { userAgent: `${NAME}/leader-election` });
  const elector = new LeaderElector({
    client: electionClient,
    clock,
    random,
    logger,
    identity: `${platform.hostname}_${random.uuid()}`,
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

async function readSettings(flags: Flags, { disabledGates }: Host, platform: SchedulerPlatform): Promise<Settings> {
  // Most schedulers have no configuration file, so its parser is loaded on demand.
  const read =
    flags.config === undefined
      ? undefined
      : (await platform.loaded(import('./configuration/read.ts'))).readConfiguration(
          platform.readFile(flags.config),
          disabledGates,
        );
  const { clientConnection, leaderElection = {}, extenders = [] } = read?.configuration ?? {};
  const kubeconfig = clientConnection?.kubeconfig || flags.kubeconfig;
  if (kubeconfig === undefined) throw new Error('--kubeconfig is required, or clientConnection.kubeconfig in --config');
  const duration = (text: string | undefined, given: number): number => parseDuration(text ?? '') ?? given;
  return {
    kubeconfig,
    profiles: read?.profiles ?? [disabledGates?.size ? makeProfile({}, { disabledGates }) : defaultProfile],
    extenders: await platform.connectExtenders(extenders),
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
