import {
  type Clock,
  exponentialBuckets,
  type Metrics,
  metricAtScrape,
  QuickCounter,
  QuickHistogram,
  seriesOfCounts,
} from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import type { BatchMetrics } from '../framework/batch.ts';
import type { OnPoint } from '../framework/cycle.ts';
import type { OnIncoming } from '../queue/scheduling-queue.ts';

/** The scheduler's metrics under upstream's names. */
export interface SchedulerMetrics {
  /** The nodes have been filtered and scored. If none fits, the time includes the search for victims. */
  evaluated(durationMs: number): void;
  /** A successful attempt ends with its binding. */
  attempted(profile: string, result: 'scheduled' | 'unschedulable' | 'error', durationMs: number): void;
  /** `waitedMs` is the time from the pod's arrival in the active queue to its binding. */
  bound(waitedMs: number, attempts: number): void;
  leading(isLeader: boolean): void;
  /** Times extension points. Each begins where the one before it has ended, and the first one now. */
  timePoints(profile: string): OnPoint;
  readonly incoming: OnIncoming;
  ofBatch(profile: string): BatchMetrics;
  /** A binding has begun or ended. */
  bindingsChanged(by: 1 | -1): void;
  preemptionTried(): void;
  preempted(victims: number): void;
  volumeBindingFailed(): void;
}

const ATTEMPT_BUCKETS = exponentialBuckets(0.001, 2, 15);
const SLI_BUCKETS = exponentialBuckets(0.01, 2, 20);

/** @param cluster read at each scrape */
export function createSchedulerMetrics(
  metrics: Metrics,
  clock: Clock,
  cluster: () => Pick<Cluster, 'pendingPods' | 'refusals'>,
): SchedulerMetrics {
  const attempts = metrics.counter(
    'scheduler_schedule_attempts_total',
    "Number of attempts to schedule pods, by the result. 'unschedulable' means a pod could not be scheduled, while 'error' means an internal scheduler problem.",
    ['result', 'profile'],
  );
  const duration = metrics.histogram(
    'scheduler_scheduling_attempt_duration_seconds',
    'Scheduling attempt latency in seconds (scheduling algorithm + binding)',
    ATTEMPT_BUCKETS,
    ['result', 'profile'],
  );
  const algorithm = metrics.histogram(
    'scheduler_scheduling_algorithm_duration_seconds',
    'Scheduling algorithm latency in seconds',
    ATTEMPT_BUCKETS,
  );
  const sli = metrics.histogram(
    'scheduler_pod_scheduling_sli_duration_seconds',
    'E2e latency for a pod being scheduled, from the time the pod enters the scheduling queue',
    SLI_BUCKETS,
    ['attempts'],
  );
  metricAtScrape(metrics, 'gauge', 'scheduler_pending_pods', 'Number of pending pods, by the queue type', () =>
    Object.entries(cluster().pendingPods()).map(([queue, value]) => ({ labels: { queue }, value })),
  );
  // An entity is a pod or a group of pods, and there are no groups here.
  metricAtScrape(metrics, 'gauge', 'scheduler_queued_entities', 'Number of pending pods, by the queue type', () =>
    Object.entries(cluster().pendingPods()).map(([queue, value]) => ({ labels: { queue, type: 'pod' }, value })),
  );
  metricAtScrape(
    metrics,
    'gauge',
    'scheduler_unschedulable_pods',
    'Pending pods, by the plugin that refuses them',
    () => seriesOfCounts(cluster().refusals()),
  );
  const attemptsOfPod = metrics.histogram(
    'scheduler_pod_scheduling_attempts',
    'Attempts until a pod was bound',
    exponentialBuckets(1, 2, 5),
  );
  const preemptions = metrics.counter('scheduler_preemption_attempts_total', 'Attempts to make room for a pod');
  const victims = metrics.histogram(
    'scheduler_preemption_victims',
    'Pods chosen for one preemption',
    exponentialBuckets(1, 2, 7),
  );
  const volumeErrors = metrics.counter(
    'scheduler_volume_scheduling_stage_error_total',
    "Failures to get a pod's volumes",
    ['operation'],
  );
  const incoming = new QuickCounter(
    metrics.registry,
    'scheduler_queue_incoming_pods_total',
    'Pods that entered a queue, by the cause',
  );
  const incomingEntities = new QuickCounter(
    metrics.registry,
    'scheduler_queue_incoming_entities_total',
    'Pods that entered a queue, by the cause',
  );
  const batchAttempts = new QuickCounter(
    metrics.registry,
    'scheduler_batch_attempts_total',
    'Attempts, by whether the nodes of the previous pod were used',
  );
  const batchFlushes = new QuickCounter(
    metrics.registry,
    'scheduler_batch_cache_flushed_total',
    'Attempts that could not keep or use those nodes, by the reason',
  );
  let bindings = 0;
  metricAtScrape(metrics, 'gauge', 'scheduler_goroutines', 'Bindings in progress', () => [
    { labels: { operation: 'binding' }, value: bindings },
  ]);
  const leader = metrics.gauge(
    'leader_election_master_status',
    'Gauge of if the reporting system is master of the relevant lease, 0 indicates backup, 1 indicates master.',
    ['name'],
  );
  return {
    evaluated: (durationMs) => algorithm.observe(durationMs / 1000),
    attempted(profile, result, durationMs) {
      attempts.inc({ result, profile });
      duration.observe({ result, profile }, durationMs / 1000);
    },
    bound(waitedMs, tries) {
      sli.observe({ attempts: tries >= 15 ? '15+' : `${tries}` }, waitedMs / 1000);
      attemptsOfPod.observe(tries);
    },
    timePoints: pointTimer(metrics, clock),
    incoming(queue, event) {
      incoming.labels({ queue, event }).inc();
      incomingEntities.labels({ queue, event, type: 'pod' }).inc();
    },
    ofBatch: (profile) => ({
      attempted: (result) => batchAttempts.labels({ profile, result }).inc(),
      flushed: (reason) => batchFlushes.labels({ profile, reason }).inc(),
    }),
    bindingsChanged(by) {
      bindings += by;
    },
    preemptionTried: () => preemptions.inc(),
    preempted: (count) => victims.observe(count),
    volumeBindingFailed: () => volumeErrors.inc({ operation: 'bind' }),
    leading: (isLeader) => leader.set({ name: 'kube-scheduler' }, isLeader ? 1 : 0),
  };
}

function pointTimer({ registry }: Metrics, clock: Clock): SchedulerMetrics['timePoints'] {
  const durations = new QuickHistogram(
    registry,
    'scheduler_framework_extension_point_duration_seconds',
    'Time that all plugins of an extension point take for a pod',
    exponentialBuckets(0.0001, 2, 12),
  );
  const series = new Map<string, ReturnType<QuickHistogram['labels']>>();
  return (profile) => {
    let startMs = clock.monotonicMs();
    return (point, status) => {
      const endMs = clock.monotonicMs();
      const create = () => durations.labels({ extension_point: point, profile, status });
      getOrInsert(series, `${point} ${status} ${profile}`, create).observe((endMs - startMs) / 1000);
      startMs = endMs;
    };
  };
}
