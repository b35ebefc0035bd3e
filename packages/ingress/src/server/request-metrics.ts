import { DEFAULT_BUCKETS, type Metrics, removeSeries } from '@wherry/daemon';
import type { Backend } from '../routing/target.ts';

export interface RequestMetrics {
  answered(backend: Backend | undefined, status: number, durationMs: number): void;
}

/** Removes the series of all other backends, as ingress-nginx does when it reloads. */
export function retainBackends({ registry }: Metrics, backends: readonly Backend[]): void {
  const kept = new Set(backends.map(({ ingress, service }) => `${ingress} ${service}`));
  removeSeries(registry, ({ ingress, service }) => Boolean(ingress) && !kept.has(`${ingress} ${service}`));
}

export function createRequestMetrics(
  metrics: Metrics,
  connections: () => number,
  beforeScrape?: () => void,
): RequestMetrics {
  const labels = ['ingress', 'service'];
  const requests = metrics.counter('ingress_controller_requests', 'Requests by Ingress, Service and status', [
    ...labels,
    'status',
  ]);
  Object.assign(requests, { collect: beforeScrape });
  const duration = metrics.histogram(
    'ingress_controller_request_duration_seconds',
    'Time from the headers of a request to the end of its response',
    DEFAULT_BUCKETS,
    labels,
  );
  const open = metrics.gauge('ingress_controller_connections', 'Client connections that are open');
  Object.assign(open, { collect: () => open.set(connections()) });
  return {
    answered(backend, status, durationMs) {
      const { ingress = '', service = '' } = backend ?? {};
      requests.inc({ ingress, service, status: String(status) });
      duration.observe({ ingress, service }, durationMs / 1000);
    },
  };
}
