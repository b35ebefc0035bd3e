import { exponentialBuckets, type Metrics } from '@wherry/daemon';
import type { IpFamily } from '@wherry/formats';
import type { ProxyMode } from '../dataplane/dataplane.ts';

/** The proxy's metrics, under kube-proxy's names. */
export interface SyncMetrics {
  /** A sync has ended, whether or not it has succeeded. */
  attempted(kind: 'full' | 'partial', durationMs: number): void;
  synced(atMs: number): void;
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
    ['ip_family'],
  );
  const failures = metrics.counter(
    `kubeproxy_sync_proxy_rules_${mode === 'iptables' || mode === 'ipvs' ? 'iptables_restore' : 'nftables_sync'}_failures_total`,
    'Cumulative proxy rules sync failures',
    ['ip_family'],
  );
  const programming = metrics.histogram(
    'kubeproxy_network_programming_duration_seconds',
    'Latency of network programming, from the change of a pod until its rules are programmed',
    PROGRAMMING_BUCKETS_SECONDS,
    ['ip_family'],
  );
  return {
    attempted(kind, durationMs) {
      for (const ip_family of families()) {
        duration.observe({ ip_family }, durationMs / 1000);
        if (kind === 'full') {
          fullDuration.observe({ ip_family }, durationMs / 1000);
        }
      }
    },
    synced(atMs) {
      for (const ip_family of families()) {
        last.set({ ip_family }, atMs / 1000);
        // A rate misses the first failure of a series that begins with it.
        failures.inc({ ip_family }, 0);
      }
    },
    failed() {
      for (const ip_family of families()) {
        failures.inc({ ip_family });
      }
    },
    programmed: (ip_family, latencyMs) => programming.observe({ ip_family }, Math.max(0, latencyMs) / 1000),
  };
}
