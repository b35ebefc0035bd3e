// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/metrics.go.
import { type Clock, exponentialBuckets, type Metrics, QuickHistogram } from '@wherry/daemon';

type ConversionLabels = Readonly<Record<'crd_name' | 'from_version' | 'to_version', string>>;

/** What it means if a conversion fails at its current step. */
export type FailureType = 'call' | 'malformed_response' | 'partial_response' | 'invalid_converted_object';

const BUCKETS = [0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 45, 60];

/** Counts and times one call of a conversion webhook. */
export type ObserveConversion = <T>(labels: ConversionLabels, call: Promise<T>, step: () => FailureType) => Promise<T>;

export function conversionMetrics(metrics: Metrics, clock: Clock): ObserveConversion {
  const byResult = ['result', 'failure_type'];
  const requests = metrics.counter(
    'apiserver_conversion_webhook_request_total',
    'Calls of conversion webhooks',
    byResult,
  );
  const durationsByResult = metrics.histogram(
    'apiserver_conversion_webhook_duration_seconds',
    'Durations of the calls of conversion webhooks, by their result',
    BUCKETS,
    byResult,
  );
  const durations = new QuickHistogram(
    metrics.registry,
    'apiserver_crd_conversion_webhook_duration_seconds',
    'Durations of the calls of conversion webhooks',
    exponentialBuckets(0.001, 2, 15),
  );
  return async (labels, call, step) => {
    const startedMs = clock.monotonicMs();
    let hasSucceeded = false;
    try {
      const result = await call;
      hasSucceeded = true;
      return result;
    } finally {
      const seconds = (clock.monotonicMs() - startedMs) / 1000;
      const outcome = hasSucceeded
        ? { result: 'success', failure_type: '' }
        : { result: 'failure', failure_type: `conversion_webhook_${step()}_failure` };
      requests.inc(outcome);
      durationsByResult.observe(outcome, seconds);
      durations.labels({ ...labels, succeeded: String(hasSucceeded) }).observe(seconds);
    }
  };
}
