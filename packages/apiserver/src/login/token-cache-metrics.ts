// Upstream: k8s.io/apiserver/pkg/authentication/token/cache/stats.go.
import { DEFAULT_BUCKETS, type Metrics } from '@wherry/daemon';

/** @param fetched how asking the webhook went; undefined if the cache had the answer */
export type ObserveLookup = (fetched: 'ok' | 'error' | undefined, elapsedMs: number) => void;

export function tokenCacheMetrics(metrics: Metrics): ObserveLookup {
  const prefix = 'authentication_token_cache';
  const requests = metrics.counter(`${prefix}_request_total`, 'Tokens that were looked up in the cache', ['status']);
  const fetches = metrics.counter(`${prefix}_fetch_total`, 'Tokens that the webhook was asked about', ['status']);
  const durations = metrics.histogram(`${prefix}_request_duration_seconds`, 'Duration of lookups', DEFAULT_BUCKETS, [
    'status',
  ]);
  return (fetched, elapsedMs) => {
    const labels = { status: fetched === undefined ? 'hit' : 'miss' };
    requests.inc(labels);
    durations.observe(labels, elapsedMs / 1000);
    if (fetched !== undefined) {
      fetches.inc({ status: fetched });
    }
  };
}
