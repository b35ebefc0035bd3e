// Upstream: pkg/controller/statefulset/metrics/metrics.go.

import { resources, type StatefulSet } from '@wherry/api';
import { metricAtScrape } from '@wherry/daemon';
import type { ControllerContext } from '../runtime/context.ts';

export function reportUnavailableReplicas(
  { metrics, caches }: ControllerContext,
  unavailableMax: (set: StatefulSet) => number,
): void {
  const sets = caches.of(resources.statefulsets);
  const report = (name: string, help: string, figureOf: (set: StatefulSet) => number): void =>
    metricAtScrape(metrics, 'gauge', `statefulset_controller_${name}`, help, () =>
      sets.list().map((set) => ({
        labels: {
          statefulset_namespace: set.metadata.namespace ?? '',
          statefulset_name: set.metadata.name,
          pod_management_policy: set.spec.podManagementPolicy ?? 'OrderedReady',
        },
        value: figureOf(set),
      })),
    );
  report('statefulset_max_unavailable', 'Pods that a rolling update may take away', unavailableMax);
  report('statefulset_unavailable_replicas', 'Pods that are missing or not available', ({ spec, status }) =>
    Math.max(0, (spec?.replicas ?? 1) - (status?.availableReplicas ?? 0)),
  );
}
