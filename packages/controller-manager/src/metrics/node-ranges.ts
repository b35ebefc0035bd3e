// Upstream: pkg/controller/nodeipam/ipam/cidrset/metrics.go.

import { type Metrics, metricAtScrape } from '@wherry/daemon';

export interface RangeUsage {
  readonly clusterCIDR: string;
  /** The node CIDRs that are taken, and all of them. */
  readonly used: number;
  readonly count: number;
}

/** Counts node CIDRs that were taken or given back. */
export type CountRanges = (what: 'allocations' | 'releases', usage: readonly RangeUsage[]) => void;

export function nodeRangeMetrics(metrics: Metrics, read: () => readonly RangeUsage[]): CountRanges {
  const gauge = (name: string, help: string, value: (usage: RangeUsage) => number): void =>
    metricAtScrape(metrics, 'gauge', `node_ipam_controller_${name}`, help, () =>
      read().map((usage) => ({ labels: { clusterCIDR: usage.clusterCIDR }, value: value(usage) })),
    );
  gauge('cidrset_usage_cidrs', 'Share of the node CIDRs that are taken', ({ used, count }) => used / count);
  // The name has upstream's misspelling.
  gauge('cirdset_max_cidrs', 'Number of node CIDRs in the range', ({ count }) => count);

  const counter = (what: string) =>
    metrics.counter(`node_ipam_controller_cidrset_cidrs_${what}_total`, `Number of ${what} of node CIDRs`, [
      'clusterCIDR',
    ]);
  const counters = { allocations: counter('allocations'), releases: counter('releases') };
  return (what, usage) => {
    for (const { clusterCIDR, used } of usage) {
      counters[what].inc({ clusterCIDR }, used);
    }
  };
}
