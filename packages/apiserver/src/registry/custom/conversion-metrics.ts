// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/metrics.go.
import { type Clock, exponentialBuckets, type Metrics, QuickHistogram } from '@wherry/daemon';

type ConversionLabels = Readonly<Record<'crd_name' | 'from_version' | 'to_version', string>>;

/** Counts and times one call of a conversion webhook. */
export type ObserveConversion = <T>(labels: ConversionLabels, call: Promise<T>) => Promise<T>;

export function conversionMetrics(metrics: Metrics, clock: Clock): ObserveConversion {
  const requests = metrics.counter('apiserver_conversion_webhook_request_total', 'Calls of conversion webhooks', [
    'result',
  ]);
  const durations = new QuickHistogram(
    metrics.registry,
    'apiserver_crd_conversion_webhook_duration_seconds',
    'Durations of the calls of conversion webhooks',
    exponentialBuckets(0.001, 2, 15),
  );
  return async (labels, call) => {
    const startedMs = clock.monotonicMs();
    let hasSucceeded = false;
    try {
      const result = await call;
      hasSucceeded = true;
      return result;
    } finally {
      requests.inc({ result: hasSucceeded ? 'success' : 'failure' });
      durations
        .labels({ ...labels, succeeded: String(hasSucceeded) })
        .observe((clock.monotonicMs() - startedMs) / 1000);
    }
  };
}
