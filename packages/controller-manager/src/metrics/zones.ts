// Upstream: pkg/controller/nodelifecycle/metrics.go.

import { type Metrics, metricAtScrape, removeSeries } from '@wherry/daemon';

type ZoneCount = Readonly<Record<'all' | 'ready', number>>;

/** Upstream's GetZoneKey: empty without region and zone, and otherwise with a NUL between them. */
const labelsOf = (key: string) => ({ zone: key === ':' ? '' : key.replace(':', ':\0:') });

const EVICTIONS = 'node_collector_evictions_total';

export interface ZoneMetrics {
  /** Adding none makes the zone's series appear. */
  addEvictions(zone: string, evictions: number): void;
  removeEmptyZones(): void;
}

export function zoneMetrics(metrics: Metrics, counts: () => ReadonlyMap<string, ZoneCount>): ZoneMetrics {
  const gauge = (name: string, help: string, read: (count: ZoneCount) => number): void =>
    metricAtScrape(metrics, 'gauge', name, help, () =>
      [...counts()].map(([zone, count]) => ({ labels: labelsOf(zone), value: read(count) })),
    );
  gauge('node_collector_zone_size', 'Nodes of a zone', ({ all }) => all);
  gauge(
    'node_collector_zone_health',
    "Percentage of a zone's nodes that are Ready",
    ({ all, ready }) => (100 * ready) / all,
  );
  gauge(
    'node_collector_unhealthy_nodes_in_zone',
    'Nodes of a zone that are not Ready',
    ({ all, ready }) => all - ready,
  );
  const evicted = metrics.counter(EVICTIONS, 'Nodes that were given a NoExecute taint', ['zone']);
  const removeEmptyZones = (): void => {
    const zones = new Set([...counts().keys()].map((key) => labelsOf(key).zone));
    removeSeries(metrics.registry, ({ zone }, metric) => metric === EVICTIONS && !zones.has(String(zone)));
  };
  return { removeEmptyZones, addEvictions: (zone, evictions) => evicted.inc(labelsOf(zone), evictions) };
}
