import { exponentialBuckets, type Metrics, metricAtScrape } from '@wherry/daemon';

/** The scheduler's metrics under upstream's names. */
export interface SchedulerMetrics {
  /** The nodes have been filtered and scored, whether or not one fits. */
  evaluated(durationMs: number): void;
  /** A successful attempt ends with its binding. */
  attempted(profile: string, result: 'scheduled' | 'unschedulable' | 'error', durationMs: number): void;
  /** From the pod's arrival in the queue to its binding. */
  bound(waitedMs: number, attempts: number): void;
  leading(isLeader: boolean): void;
}

const ATTEMPT_BUCKETS = exponentialBuckets(0.001, 2, 15);
const SLI_BUCKETS = exponentialBuckets(0.01, 2, 20);

/** @param pendingPods by queue; read at each scrape */
export function createSchedulerMetrics(
  metrics: Metrics,
  pendingPods: () => Readonly<Record<string, number>>,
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
    Object.entries(pendingPods()).map(([queue, value]) => ({ labels: { queue }, value })),
  );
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
    bound: (waitedMs, tries) => sli.observe({ attempts: tries > 15 ? '15+' : `${tries}` }, waitedMs / 1000),
    leading: (isLeader) => leader.set({ name: 'kube-scheduler' }, isLeader ? 1 : 0),
  };
}
