// Upstream: pkg/controller/nodelifecycle/metrics.go.

import { type Metrics, metricAtScrape } from '@wherry/daemon';

type ZoneCount = Readonly<Record<'all' | 'ready', number>>;

/** Upstream's GetZoneKey: empty without region and zone, and otherwise with a NUL between them. */
const labelsOf = (key: string) => ({ zone: key === ':' ? '' : key.replace(':', ':\0:') });

/** @returns a function that adds to a zone's evictions. Adding none makes its series appear. */
export function zoneMetrics(
  metrics: Metrics,
  counts: () => ReadonlyMap<string, ZoneCount>,
): (zone: string, evictions: number) => void {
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
  const evicted = metrics.counter('node_collector_evictions_total', 'Nodes that were given a NoExecute taint', [
    'zone',
  ]);
  return (zone, evictions) => evicted.inc(labelsOf(zone), evictions);
}
