// Upstream: pkg/registry/core/service/ipallocator/metrics.go and portallocator/metrics.go.
import { type Metrics, metricAtScrape } from '@wherry/daemon';

/** Whether the server chose the value, or the user. */
export type AllocationScope = 'dynamic' | 'static';

export interface Usage {
  readonly labels: Readonly<Record<string, string>>;
  readonly used: number;
  readonly size: number;
}

export type CountAllocation = (labels: { scope: AllocationScope; cidr?: string }, hasSucceeded: boolean) => void;

/** @param read the usage of each range */
export function allocationMetrics(
  metrics: Metrics,
  what: 'ips' | 'ports',
  read: () => readonly Usage[],
): CountAllocation {
  const prefix = `kube_apiserver_${what === 'ips' ? 'clusterip' : 'nodeport'}_allocator`;
  metricAtScrape(metrics, 'gauge', `${prefix}_allocated_${what}`, 'How many are allocated to Services', () =>
    read().map(({ labels, used }) => ({ labels, value: used })),
  );
  metricAtScrape(metrics, 'gauge', `${prefix}_available_${what}`, 'How many are free', () =>
    read().map(({ labels, used, size }) => ({ labels, value: size - used })),
  );
  const names = what === 'ips' ? ['cidr', 'scope'] : ['scope'];
  const successes = metrics.counter(`${prefix}_allocation_total`, 'Allocations', names);
  const failures = metrics.counter(`${prefix}_allocation_errors_total`, 'Allocations that failed', names);
  return (labels, hasSucceeded) => (hasSucceeded ? successes : failures).inc(labels);
}
