// Upstream: k8s.io/apiserver/pkg/endpoints/metrics/metrics.go.

import {
  type Clock,
  type Count,
  type Metrics,
  type Observer,
  onSeriesRemoval,
  QuickCounter,
  QuickHistogram,
} from '@wherry/daemon';
import { omit } from '@wherry/formats';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import { isLongRunning, type RequestInfo } from '../request/request-info.ts';
import { removedRelease } from '../resources/deprecation.ts';
import { DURATION_BUCKETS } from '../storage/metered-storage.ts';
import { type CountedResponse, counted } from './counted-response.ts';
import { InFlightWatermark } from './in-flight-watermark.ts';
import { labelsOf, type RequestLabels } from './request-labels.ts';

/** Requests for further resources of extension API servers are counted without that label. */
const AGGREGATED_RESOURCES_MAX = 100;
const RESOURCE_CHARACTERS_MAX = 127;

const SLI_BUCKETS = DURATION_BUCKETS.slice(2);
const SIZE_BUCKETS = [1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9] as const;
/** Response sizes are observed for reads only. */
const sizedVerbs = new Set(['GET', 'LIST', 'WATCH']);
/** Caps the number of series. */
const LABEL_SETS_MAX = 10_000;
const labelNames = ['verb', 'group', 'version', 'resource', 'subresource', 'scope', 'component'];

export interface ObservedRequest {
  /** The request's info omits unknown resources and subresources, which would let clients create labels. */
  readonly info: RequestInfo;
  readonly request: ApiRequest;
  /** The deprecation warning of the requested API, if any. */
  readonly deprecation: string | undefined;
  elapsedMs(): number;
  /** The part of the elapsed time that was spent in queues and webhooks. */
  delayedMs(): number;
}

/** The series of one label set, cached because every request updates them. */
interface Series {
  readonly labels: RequestLabels;
  /** The labels of its series of deprecated APIs, if it has one. */
  readonly deprecated: Readonly<Record<string, string>> | undefined;
  readonly sli: Observer;
  readonly size: Observer | undefined;
  /** The keys are the values of the label `dry_run`. */
  readonly writes: Map<string, DryRunSeries>;
}

interface DryRunSeries {
  readonly duration: Observer;
  /** The keys are HTTP status codes. */
  readonly total: Map<number, Count>;
}

/** The apiserver_request_* metrics. */
export class RequestMetrics {
  readonly #total;
  readonly #duration;
  readonly #sli;
  readonly #sizes;
  readonly #longRunning;
  readonly #terminations;
  readonly #aborts;
  readonly #lateEnds;
  readonly #aggregatedResources = new Set<string>();
  readonly #deprecated;
  readonly #inFlight: Readonly<Record<'readOnly' | 'mutating', InFlightWatermark>>;
  readonly #series = new Map<string, Series>();

  constructor(metrics: Metrics, clock: Clock) {
    const { registry } = metrics;
    this.#inFlight = { readOnly: new InFlightWatermark(clock), mutating: new InFlightWatermark(clock) };
    this.#total = new QuickCounter(
      registry,
      'apiserver_request_total',
      'Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.',
    );
    this.#duration = new QuickHistogram(
      registry,
      'apiserver_request_duration_seconds',
      'Response latency distribution in seconds for each verb, dry run value, group, version, resource, subresource, scope and component.',
      DURATION_BUCKETS,
    );
    this.#sli = new QuickHistogram(
      registry,
      'apiserver_request_sli_duration_seconds',
      'Response latency distribution (not counting webhook duration and priority & fairness queue wait times) in seconds for each verb, group, version, resource, subresource, scope and component.',
      SLI_BUCKETS,
    );
    this.#sizes = new QuickHistogram(
      registry,
      'apiserver_response_sizes',
      'Response size distribution in bytes for each group, version, verb, resource, subresource, scope and component.',
      SIZE_BUCKETS,
    );
    this.#longRunning = metrics.gauge(
      'apiserver_longrunning_requests',
      'Gauge of all active long-running apiserver requests broken out by verb, group, version, resource, scope and component. Not all requests are tracked this way.',
      labelNames,
    );
    this.#terminations = metrics.counter(
      'apiserver_request_terminations_total',
      'Number of requests which apiserver terminated in self-defense.',
      [...labelNames, 'code'],
    );
    this.#aborts = metrics.counter(
      'apiserver_request_aborts_total',
      'Requests that ended without a response.',
      labelNames.slice(0, -1),
    );
    this.#lateEnds = metrics.counter(
      'apiserver_request_post_timeout_total',
      'Handlers that ended after their request had timed out.',
      ['source', 'status'],
    );
    this.#deprecated = metrics.gauge(
      'apiserver_requested_deprecated_apis',
      'Gauge of deprecated APIs that have been requested, broken out by API group, version, resource, subresource, and removed_release.',
      ['group', 'version', 'resource', 'subresource', 'removed_release'],
    );
    onSeriesRemoval(registry, (isGone) => {
      for (const [key, { labels, deprecated }] of this.#series) {
        if (!isGone(labels, 'apiserver_request_total')) {
          continue;
        }
        this.#series.delete(key);
        if (deprecated !== undefined) {
          this.#deprecated.remove(deprecated);
        }
      }
    });
    const current = metrics.gauge(
      'apiserver_current_inflight_requests',
      'Maximal number of currently used inflight request limit of this apiserver per request kind in last second.',
      ['request_kind'],
    );
    const readOnly = current.labels('readOnly');
    const mutating = current.labels('mutating');
    Object.assign(current, {
      collect: () => {
        readOnly.set(this.#inFlight.readOnly.ofLastPeriod());
        mutating.set(this.#inFlight.mutating.ofLastPeriod());
      },
    });
  }

  /** Counts a request as in flight until the returned function is called. */
  begin(mutating: boolean): () => void {
    const watermark = this.#inFlight[mutating ? 'mutating' : 'readOnly'];
    watermark.add(1);
    return () => watermark.add(-1);
  }

  /**
   * Records a request once its response has been sent.
   * @param signal aborts when the request's connection or HTTP/2 stream closes
   * @returns the response to send, wrapped to count its bytes
   */
  observe(observed: ObservedRequest, response: ApiResponse, signal: AbortSignal): ApiResponse {
    const series = this.#seriesOf(observed);
    if (series === undefined) {
      return response;
    }
    const sent = counted(response);
    if (response.kind === 'bytes' || signal.aborted) {
      this.#count(series, observed, sent);
      return response;
    }
    const running = this.#running(series, observed.info);
    running?.inc();
    const ended = (): void => {
      running?.dec();
      this.#count(series, observed, sent);
    };
    signal.addEventListener('abort', ended, { once: true });
    return sent.response;
  }

  #running({ labels }: Series, { verb, subresource, name }: RequestInfo) {
    if (!isLongRunning(verb, subresource)) {
      return undefined;
    }
    // In this metric, a watch on one name has resource scope.
    return this.#longRunning.labels(name === '' ? labels : { ...labels, scope: 'resource' });
  }

  /** Counts a request that the server rejected or timed out to protect itself. */
  terminated(info: RequestInfo, request: ApiRequest, code: number): void {
    this.#terminations.inc({ ...labelsOf(info, request), code });
  }

  aborted(info: RequestInfo, request: ApiRequest): void {
    this.#aborts.inc(omit(labelsOf(info, request), 'component'));
  }

  /** Upstream's filter calls every end `ok` but a panic. Only the handler of a write tells a failure. */
  endedAfterTimeout(isWrite: boolean, hasFailed: boolean): void {
    this.#lateEnds.inc({ source: 'timeout-handler', status: 'ok' });
    if (isWrite) {
      this.#lateEnds.inc({ source: 'rest-handler', status: hasFailed ? 'error' : 'ok' });
    }
  }

  /** Counts a request for an APIService that is unavailable. Its resources are unknown here, so clients can invent some. */
  unavailable(info: RequestInfo, request: ApiRequest): void {
    const resource = `${info.resource}/${info.subresource}`;
    const known = this.#aggregatedResources;
    if (known.size < AGGREGATED_RESOURCES_MAX && resource.length <= RESOURCE_CHARACTERS_MAX) {
      known.add(resource);
    }
    const shown = known.has(resource) ? info : { ...info, resource: '', subresource: '' };
    this.#terminations.inc({ ...labelsOf(shown, request), component: 'aggregator', code: 503 });
  }

  /** Counts the same for the server's own refresh of an APIService's discovery. */
  discoveryRefused(): void {
    const path = { verb: 'GET', group: '', version: '', resource: '', subresource: '/apis', scope: '' };
    this.#terminations.inc({ ...path, component: 'aggregator', code: 503 });
  }

  #count(series: Series, observed: ObservedRequest, { response, sizeBytes }: CountedResponse): void {
    const dryRun = observed.info.isResourceRequest && observed.request.query.includes('dryRun=All') ? 'All' : '';
    let writes = series.writes.get(dryRun);
    if (writes === undefined) {
      writes = { duration: this.#duration.labels({ ...series.labels, dry_run: dryRun }), total: new Map() };
      series.writes.set(dryRun, writes);
    }
    let total = writes.total.get(response.status);
    if (total === undefined) {
      total = this.#total.labels({ ...series.labels, dry_run: dryRun, code: String(response.status) });
      writes.total.set(response.status, total);
    }
    const elapsedMs = observed.elapsedMs();
    total.inc();
    writes.duration.observe(elapsedMs / 1000);
    series.sli.observe((elapsedMs - observed.delayedMs()) / 1000);
    series.size?.observe(sizeBytes());
  }

  #seriesOf({ info, request, deprecation }: ObservedRequest): Series | undefined {
    const labels = labelsOf(info, request);
    const { verb, group, version, resource, subresource, scope } = labels;
    const key = `${verb} ${group} ${version} ${resource} ${subresource} ${scope}`;
    const cached = this.#series.get(key);
    if (cached !== undefined || this.#series.size >= LABEL_SETS_MAX) {
      return cached;
    }
    const deprecated =
      deprecation === undefined
        ? undefined
        : { group, version, resource, subresource, removed_release: removedRelease(deprecation) };
    if (deprecated !== undefined) {
      this.#deprecated.set(deprecated, 1);
    }
    const created: Series = {
      labels,
      deprecated,
      sli: this.#sli.labels(labels),
      size: sizedVerbs.has(verb) ? this.#sizes.labels(labels) : undefined,
      writes: new Map(),
    };
    this.#series.set(key, created);
    return created;
  }
}
