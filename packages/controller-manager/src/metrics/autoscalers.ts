// Upstream: pkg/controller/podautoscaler/monitor/metrics.go.

import { resources } from '@wherry/api';
import { metricAtScrape } from '@wherry/daemon';
import type { ControllerContext } from '../runtime/context.ts';
import { type SyncMetric, syncMetric } from './sync-metric.ts';

export interface AutoscalerMonitor {
  readonly startReconciliation: SyncMetric<'action' | 'error'>;
  readonly startComputation: SyncMetric<'action' | 'error' | 'metric_type'>;
}

export const autoscalerMonitor = (context: ControllerContext): AutoscalerMonitor => ({
  startReconciliation: syncMetric(context, {
    counter: 'horizontal_pod_autoscaler_controller_reconciliations_total',
    histogram: 'horizontal_pod_autoscaler_controller_reconciliation_duration_seconds',
    what: 'syncs of autoscalers',
    labels: ['action', 'error'],
  }),
  startComputation: syncMetric(context, {
    counter: 'horizontal_pod_autoscaler_controller_metric_computation_total',
    histogram: 'horizontal_pod_autoscaler_controller_metric_computation_duration_seconds',
    what: 'computations of replicas from one metric',
    labels: ['action', 'error', 'metric_type'],
  }),
});

export function countAutoscalers({ metrics, caches }: ControllerContext): void {
  const autoscalers = caches.of(resources.horizontalpodautoscalers);
  const name = 'horizontal_pod_autoscaler_controller_num_horizontal_pod_autoscalers';
  metricAtScrape(metrics, 'gauge', name, 'Number of autoscalers', () => [
    { labels: {}, value: autoscalers.list().length },
  ]);
  const desired = 'horizontal_pod_autoscaler_controller_desired_replicas';
  metricAtScrape(metrics, 'gauge', desired, 'The replicas that each autoscaler wants', () =>
    autoscalers.list().map(({ metadata, status }) => ({
      labels: { namespace: metadata.namespace ?? '', hpa_name: metadata.name },
      value: status?.desiredReplicas ?? 0,
    })),
  );
}

/** The value of the label `action`. */
export function actionOf(current: number, wanted = current): string {
  if (wanted === current) {
    return 'none';
  }
  return wanted > current ? 'scale_up' : 'scale_down';
}
