// The histograms of the pod workers and of the PLEG, which all nodes of a process share.
// Upstream: pkg/kubelet/metrics/metrics.go.
import { DEFAULT_BUCKETS, type Metrics, type Observer, QuickHistogram } from '@wherry/daemon';

/** The first sync of a pod, one after a change of it, or any other. */
export type SyncOperation = 'create' | 'update' | 'sync';

export interface PodTimings {
  readonly worker: Readonly<Record<SyncOperation, Observer>>;
  readonly start: Observer;
  readonly relist: Observer;
  readonly relistInterval: Observer;
}

const START_BUCKETS = [
  0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45, 60, 120, 180, 240, 300, 360, 480, 600, 900, 1200, 1800, 2700, 3600,
];

export function podTimings(metrics: Metrics): PodTimings {
  const worker = new QuickHistogram(
    metrics.registry,
    'kubelet_pod_worker_duration_seconds',
    'Duration in seconds to sync a single pod. Broken down by operation type: create, update, or sync',
    DEFAULT_BUCKETS,
  );
  const of = (operation_type: SyncOperation) => worker.labels({ operation_type });
  const pleg = (name: string, help: string) => metrics.histogram(`kubelet_pleg_${name}_seconds`, help, DEFAULT_BUCKETS);
  return {
    worker: { create: of('create'), update: of('update'), sync: of('sync') },
    start: metrics.histogram(
      'kubelet_pod_start_duration_seconds',
      'Duration in seconds from kubelet seeing a pod for the first time to the pod starting to run',
      START_BUCKETS,
    ),
    relist: pleg('relist_duration', 'Duration in seconds for relisting pods in PLEG.'),
    relistInterval: pleg('relist_interval', 'Interval in seconds between relisting in PLEG.'),
  };
}
