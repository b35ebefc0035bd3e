import {
  type Clock,
  type Count,
  goErrorText,
  type Metrics,
  type Observer,
  QuickCounter,
  QuickHistogram,
} from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { ApiRequest, Transport } from './transport.ts';

export const DURATION_BUCKETS = [0.005, 0.025, 0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60];

export const isWatch = ({ path }: ApiRequest): boolean => /[?&]watch=/.test(path);

interface RequestMetrics {
  readonly requests: QuickCounter;
  readonly retries: QuickCounter;
  readonly duration: QuickHistogram;
}

/** The transports that count in one registry share its metrics. */
const registered = new WeakMap<Metrics['registry'], RequestMetrics>();

function metricsOf({ registry }: Metrics): RequestMetrics {
  return getOrInsert(registered, registry, () => ({
    requests: new QuickCounter(
      registry,
      'rest_client_requests_total',
      'Number of HTTP requests, partitioned by status code, method, and host.',
    ),
    retries: new QuickCounter(
      registry,
      'rest_client_request_retries_total',
      'Requests that were sent again, by their status code.',
    ),
    duration: new QuickHistogram(
      registry,
      'rest_client_request_duration_seconds',
      'Request latency in seconds. Broken down by verb, and host.',
      DURATION_BUCKETS,
    ),
  }));
}

/** Callers tell failures apart by their `code`, so that stays. Events and logs quote the message. */
function requestError(error: unknown, { method, path }: ApiRequest, origin: string): unknown {
  if (!(error instanceof Error && 'code' in error && typeof error.code === 'string')) {
    return error;
  }
  const verb = method.charAt(0) + method.slice(1).toLowerCase();
  return Object.assign(new Error(`${verb} "${origin}${path}": ${goErrorText(error)}`), { code: error.code });
}

/**
 * A daemon's transport. It counts requests in client-go's `rest_client_*` metrics, and words failures as that does.
 * @param clock measures the time until a response's headers, except for watches
 */
export function countedTransport(transport: Transport, server: string, metrics: Metrics, clock?: Clock): Transport {
  const { host, origin } = new URL(server);
  const { requests, retries, duration } = metricsOf(metrics);
  const counts = new Map<string, Count>();
  const durations = new Map<string, Observer>();
  return {
    request: async (request) => {
      const { method } = request;
      const startMs = clock?.monotonicMs() ?? 0;
      let code = '<error>';
      try {
        const response = await transport.request(request);
        code = String(response.status);
        return response;
      } catch (error) {
        throw request.signal?.aborted ? error : requestError(error, request, origin);
      } finally {
        getOrInsert(counts, method + code, () => requests.labels({ code, host, method })).inc();
        if (request.isRetry) {
          retries.labels({ code, host, verb: method }).inc();
        }
        if (clock !== undefined && !isWatch(request)) {
          const series = getOrInsert(durations, method, () => duration.labels({ host, verb: method }));
          series.observe((clock.monotonicMs() - startMs) / 1000);
        }
      }
    },
    close: () => transport.close(),
  };
}
