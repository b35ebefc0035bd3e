// Upstream: pkg/controller/volume/persistentvolume/metrics/metrics.go.

import { claimClass, resources } from '@wherry/api';
import { metricAtScrape, seriesOfCounts } from '@wherry/daemon';
import type { ControllerContext } from '../runtime/context.ts';

export function countVolumesAtScrape({ metrics, caches }: ControllerContext): void {
  const volumes = caches.of(resources.persistentvolumes);
  const claims = caches.of(resources.persistentvolumeclaims);
  for (const state of ['bound', 'unbound']) {
    const hasState = (phase: string | undefined): boolean => (phase === 'Bound') === (state === 'bound');
    metricAtScrape(metrics, 'gauge', `pv_collector_${state}_pv_count`, `PersistentVolumes that are ${state}`, () => {
      const counted = volumes.list().filter(({ status }) => hasState(status?.phase));
      return seriesOfCounts(counted.map(({ spec }) => ({ storage_class: spec?.storageClassName ?? '' })));
    });
    metricAtScrape(metrics, 'gauge', `pv_collector_${state}_pvc_count`, `Claims that are ${state}`, () => {
      const counted = claims.list().filter(({ status }) => hasState(status?.phase));
      const labels = counted.map((claim) => ({
        namespace: claim.metadata.namespace ?? '',
        storage_class: claimClass(claim),
        volume_attributes_class: claim.spec?.volumeAttributesClassName ?? '',
      }));
      return seriesOfCounts(labels);
    });
  }
}
