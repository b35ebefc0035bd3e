import { type Pod, resources, type Stored, withEffectiveResources } from '@wherry/api';
import type { ApiClient, InformerFactory, SeriesRecorder } from '@wherry/client';
import type { Clock, Loaded, Logger, Metrics, Random, Scope, WaitLengths } from '@wherry/daemon';
import { Cluster } from './cluster/cluster.ts';
import { Devices } from './cluster/devices.ts';
import { projectNode, projectPod, projectService, projectWorkload } from './cluster/projections.ts';
import { Storage } from './cluster/storage.ts';
import { BY_NAMESPACE, workloadSelector } from './cluster/workload-selectors.ts';
import { PodClaimsCache } from './devices/pod-claims.ts';
import type { AttemptLog } from './explanation/attempt-log.ts';
import type { Extender } from './extenders/extender.ts';
import { SchedulingCycle } from './framework/cycle.ts';
import type { Profile } from './framework/plugin.ts';
import type { QueueLimits } from './queue/queue-times.ts';
import { SchedulingQueue } from './queue/scheduling-queue.ts';
import { Binder } from './scheduling/binder.ts';
import { ClaimReserver } from './scheduling/claim-reserver.ts';
import { FailureReporter } from './scheduling/failure-reporter.ts';
import { Preemptor } from './scheduling/preemptor.ts';
import { Scheduler } from './scheduling/scheduler.ts';
import { createSchedulerMetrics } from './scheduling/scheduler-metrics.ts';
import { Reservations, VolumeReserver } from './scheduling/volume-reserver.ts';

/** Terminated pods use no resources on a node, so they are not watched. */
const UNFINISHED = 'status.phase!=Succeeded,status.phase!=Failed';

/** The settings from the configuration file. */
export interface SchedulingSettings {
  readonly profiles: readonly Profile[];
  readonly extenders: readonly Extender[];
  readonly limits: QueueLimits;
  readonly lengthOf: WaitLengths;
}

export interface SchedulingOptions {
  readonly settings: SchedulingSettings;
  readonly attempts: AttemptLog;
  readonly client: ApiClient;
  readonly informers: InformerFactory;
  /** The keys are scheduler names. */
  readonly events: ReadonlyMap<string, SeriesRecorder>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
  readonly loaded?: Loaded;
}

export interface Scheduling {
  synced(signal: AbortSignal): Promise<void>;
  hasSynced(): boolean;
  isBinding(): boolean;
  /** The pods that have not ended. */
  pods(): readonly Pod[];
  /** Starts scheduling once the caches have synced. */
  lead(): void;
}

/**
 * Wires informers, queue, framework and binder. Informers start at once, so that a standby can take over without delay.
 */
export function startScheduling(options: SchedulingOptions): Scheduling {
  const { client, informers, events, clock, random, logger, scope, attempts } = options;
  const { profiles, extenders, limits, lengthOf } = options.settings;
  const metrics = createSchedulerMetrics(options.metrics, clock, () => cluster);
  // Extenders receive whole pods and nodes, so those are not projected.
  const hasExtenders = extenders.length > 0;
  if (hasExtenders) {
    for (const { schedulerName: profile } of profiles) {
      logger.info({ profile }, 'Disabling signatures for profile because it has extenders configured.');
      logger.info({ profile, plugins: [] }, 'Disabling signatures for profile because plugins do not support it.');
    }
  }
  const namespaced = { [BY_NAMESPACE]: ({ metadata }: Stored) => [metadata.namespace ?? ''] };
  const pods = informers.informer(resources.pods, {
    fieldSelector: UNFINISHED,
    project: hasExtenders ? (pod) => withEffectiveResources(pod) : projectPod,
    interned: true,
    incremental: true,
  });
  const nodes = informers.informer(resources.nodes, hasExtenders ? {} : { project: projectNode, interned: true });
  const namespaces = informers.informer(resources.namespaces);
  const workloads = {
    services: informers.informer(resources.services, { project: projectService, indexers: namespaced }),
    replicaSets: informers.informer(resources.replicasets, { project: projectWorkload }),
    statefulSets: informers.informer(resources.statefulsets, { project: projectWorkload }),
    replicationControllers: informers.informer(resources.replicationcontrollers, { project: projectWorkload }),
  };
  const budgets = informers.informer(resources.poddisruptionbudgets);
  const reservations = new Reservations();
  const storage = new Storage(informers, reservations);
  const devices = new Devices(informers, options.loaded);
  const cache = new PodClaimsCache(devices);
  const all = [pods, nodes, namespaces, budgets, ...Object.values(workloads), storage];

  const queue = new SchedulingQueue(profiles, limits, metrics.incoming);
  const failures = new FailureReporter({ client, events, clock, logger, scope });
  const cluster: Cluster = new Cluster({
    queue,
    listers: {
      namespaceLabels: (namespace) => namespaces.get(namespace)?.metadata.labels,
      workloadSelector: (pod) => workloadSelector(pod, workloads),
      storage,
      devices: cache,
    },
    schedulerNames: new Set(profiles.map(({ schedulerName }) => schedulerName)),
    clock,
    logger,
    wake: () => scheduler.wake(),
    onResolved: (key) => failures.forget(key),
  });
  const binder = new Binder({ client, cluster, queue, events, extenders, failures, metrics, clock, logger });
  const preemptor = new Preemptor({
    client,
    cluster,
    queue,
    budgets,
    events,
    metrics,
    clock,
    random,
    logger,
    scope,
    wake: () => scheduler.wake(),
  });
  const cycles = new Map(
    profiles.map((profile) => [profile.schedulerName, new SchedulingCycle(profile, (count) => random.integer(count))]),
  );
  const reserver = new VolumeReserver({
    client,
    storage,
    reservations,
    node: (name) => nodes.get(name),
    isPlaced: (pod) => cluster.isPlaced(pod),
    lengthOf,
    clock,
  });
  const scheduler = new Scheduler({
    cluster,
    queue,
    cycles,
    extenders,
    reserve: (pod, nodeName, { volumes }) => volumes && reserver.reserve(pod, nodeName, volumes),
    claims: new ClaimReserver({ client, devices, cache, clock, logger, scope }),
    binder,
    failures,
    preemptor,
    attempts,
    metrics,
    clock,
    logger,
  });
  nodes.onChange((change) => cluster.onNode(change));
  pods.onChange((change) => cluster.onPod(change));
  storage.onEvent((event) => cluster.onEvent(event));
  devices.start(scope, (event) => cluster.onEvent(event));
  namespaces.onChange(({ kind }) => {
    if (kind === 'updated') {
      cluster.table.counts.forgetNamespaces();
    }
  });
  metrics.leading(false);

  const synced = async (signal: AbortSignal): Promise<void> => {
    await Promise.all(all.map((informer) => informer.synced(signal)));
  };
  scope.run('report synced caches', async (signal) => {
    await synced(signal);
    logger.info({}, 'Caches are synced');
  });
  return {
    synced,
    hasSynced: () => all.every((informer) => informer.hasSynced),
    isBinding: () => scheduler.isBinding,
    pods: () => pods.list(),
    lead() {
      metrics.leading(true);
      scope.run('schedule', async (signal) => {
        await synced(signal);
        queue.start(clock.monotonicMs());
        await scheduler.run(scope);
      });
    },
  };
}
