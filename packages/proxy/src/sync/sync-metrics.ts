import { exponentialBuckets, type Metrics } from '@wherry/daemon';
import type { IpFamily } from '@wherry/formats';
import type { ProxyMode } from '../dataplane/dataplane.ts';

/** The proxy's metrics, under kube-proxy's names. */
export interface SyncMetrics {
  synced(kind: 'full' | 'partial', durationMs: number, atMs: number): void;
  failed(): void;
  /** Records the time from a pod's change until its rules are programmed. */
  programmed(family: string, latencyMs: number): void;
}

const SYNC_BUCKETS_SECONDS = exponentialBuckets(0.001, 2, 15);
const linearBuckets = (start: number, width: number, count: number) =>
  Array.from({ length: count }, (_, index) => start + index * width);
const PROGRAMMING_BUCKETS_SECONDS = [
  0.25,
  0.5,
  ...linearBuckets(1, 1, 59),
  ...linearBuckets(60, 5, 12),
  ...linearBuckets(120, 30, 7),
];

/** @param families those of the cluster. One sync programs them all, so it is counted for each. */
export function createSyncMetrics(
  metrics: Metrics,
  mode: ProxyMode = 'nftables',
  families: () => readonly IpFamily[] = () => ['IPv4'],
): SyncMetrics {
  const duration = metrics.histogram(
    'kubeproxy_sync_proxy_rules_duration_seconds',
    'SyncProxyRules latency in seconds',
    SYNC_BUCKETS_SECONDS,
    ['ip_family'],
  );
  const fullDuration = metrics.histogram(
    'kubeproxy_sync_full_proxy_rules_duration_seconds',
    'SyncProxyRules latency in seconds for full resyncs',
    SYNC_BUCKETS_SECONDS,
    ['ip_family'],
  );
  const last = metrics.gauge(
    'kubeproxy_sync_proxy_rules_last_timestamp_seconds',
    'The last time proxy rules were successfully synced',
  );
  const failures = metrics.counter(
    `kubeproxy_sync_proxy_rules_${mode === 'iptables' ? 'iptables_restore' : 'nftables_sync'}_failures_total`,
    'Cumulative proxy rules sync failures',
  );
  const programming = metrics.histogram(
    'kubeproxy_network_programming_duration_seconds',
    'Latency of network programming, from the change of a pod until its rules are programmed',
    PROGRAMMING_BUCKETS_SECONDS,
    ['ip_family'],
  );
  return {
    synced(kind, durationMs, atMs) {
      for (const ip_family of families()) {
        duration.observe({ ip_family }, durationMs / 1000);
        if (kind === 'full') fullDuration.observe({ ip_family }, durationMs / 1000);
      }
      last.set(atMs / 1000);
    },
    failed: () => failures.inc(),
    programmed: (ip_family, latencyMs) => programming.observe({ ip_family }, Math.max(0, latencyMs) / 1000),
  };
}
