// Upstream: pkg/controller/podautoscaler/metrics/client.go.

import { compileLabelSelector, formatLabelFilter, type LabelSelector, milliValue, StatusError } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { messageOf, parseDuration } from '@wherry/formats';
import { getJson } from '../runtime/discovery.ts';

/** The usage of a pod's containers, from metrics.k8s.io. */
export interface ContainerUsages {
  readonly pod: string;
  readonly atMs: number;
  readonly windowMs: number;
  readonly containers: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[];
}

/** A value from custom.metrics.k8s.io, in milli-units. */
export interface ObjectValue {
  readonly object: string;
  readonly value: number;
  readonly atMs: number;
  readonly windowMs: number;
}

interface PodMetricsList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly timestamp?: string;
    readonly window?: string;
    readonly containers?: ContainerUsages['containers'];
  }[];
}
interface MetricValueList {
  readonly items?: readonly {
    readonly describedObject?: { readonly name?: string };
    readonly timestamp?: string;
    readonly windowSeconds?: number;
    readonly value: string;
  }[];
}

/** Upstream's default if an adapter reports no window. */
const WINDOW_MS_DEFAULT = 60_000;
/** An adapter may serve either version. */
const CUSTOM_VERSIONS = ['v1beta2', 'v1beta1'] as const;

/** Reads the resource, custom and external metrics APIs. Errors use upstream's messages, which appear in conditions. */
export class MetricsApi {
  readonly #client: ApiClient;

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /** @param selector a label selector in query syntax */
  async podMetrics(namespace: string, selector: string, signal: AbortSignal): Promise<readonly ContainerUsages[]> {
    const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods?${new URLSearchParams({ labelSelector: selector })}`;
    const { items = [] } = await this.#read<PodMetricsList>('resource', 'pods.metrics.k8s.io', path, signal);
    if (items.length === 0) {
      throw new Error('no metrics returned from resource metrics API');
    }
    return items.map(({ metadata, timestamp = '', window = '', containers = [] }) => ({
      pod: metadata?.name ?? '',
      atMs: Date.parse(timestamp),
      windowMs: parseDuration(window) ?? WINDOW_MS_DEFAULT,
      containers,
    }));
  }

  /** @param objects `pods/*`, `services/web`, `ingresses.networking.k8s.io/main`, or empty for the namespace itself */
  async objectMetrics(
    namespace: string,
    objects: string,
    metric: string,
    selectors: { readonly objects?: string; readonly metric: LabelSelector | undefined },
    signal: AbortSignal,
  ): Promise<readonly ObjectValue[]> {
    const query = new URLSearchParams();
    if (selectors.objects !== undefined) {
      query.set('labelSelector', selectors.objects);
    }
    if (selectors.metric !== undefined) {
      query.set('metricLabelSelector', formatSelector(selectors.metric));
    }
    const metricPath = objects === '' ? `metrics/${metric}` : `${objects}/${metric}`;
    const [resource, name] = metricPath.split('/');
    const described = `${resource}.custom.metrics.k8s.io ${name}`;
    const { items = [] } = await this.#custom(described, `namespaces/${namespace}/${metricPath}?${query}`, signal);
    if (name !== '*' && items.length !== 1) {
      const problem = `the custom metrics API server returned ${items.length} results when we asked for exactly one`;
      throw new Error(`unable to fetch metrics from custom metrics API: ${problem}`);
    }
    if (items.length === 0) {
      throw new Error('no metrics returned from custom metrics API');
    }
    return items.map(({ describedObject, timestamp = '', windowSeconds, value }) => ({
      object: describedObject?.name ?? '',
      value: milliValue(value),
      atMs: Date.parse(timestamp),
      windowMs: windowSeconds === undefined ? WINDOW_MS_DEFAULT : windowSeconds * 1000,
    }));
  }

  async #custom(resource: string, path: string, signal: AbortSignal): Promise<MetricValueList> {
    let problem: unknown;
    for (const version of CUSTOM_VERSIONS) {
      try {
        return await this.#read('custom', resource, `/apis/custom.metrics.k8s.io/${version}/${path}`, signal);
      } catch (error) {
        problem ??= error;
      }
    }
    throw problem;
  }

  /** All values of an external metric, in milli-units. */
  async external(
    namespace: string,
    metric: string,
    selector: LabelSelector | undefined,
    signal: AbortSignal,
  ): Promise<readonly number[]> {
    const query = selector === undefined ? '' : `?${new URLSearchParams({ labelSelector: formatSelector(selector) })}`;
    const path = `/apis/external.metrics.k8s.io/v1beta1/namespaces/${namespace}/${metric}${query}`;
    const { items = [] } = await this.#read<MetricValueList>(
      'external',
      `${metric}.external.metrics.k8s.io`,
      path,
      signal,
    );
    if (items.length === 0) {
      throw new Error('no metrics returned from external metrics API');
    }
    return items.map(({ value }) => milliValue(value));
  }

  async #read<T>(api: string, resource: string, path: string, signal: AbortSignal): Promise<T> {
    try {
      return await getJson<T>(this.#client, path, signal);
    } catch (error) {
      throw new Error(`unable to fetch metrics from ${api} metrics API: ${clientGoMessage(error, resource)}`, {
        cause: error,
      });
    }
  }
}

function formatSelector(selector: LabelSelector): string {
  return formatLabelFilter(compileLabelSelector(selector));
}

/**
 * client-go's messages for responses that are not a Status, which occur when the API is not registered or unavailable.
 */
function clientGoMessage(error: unknown, resource: string): string {
  if (!(error instanceof StatusError) || error.reason !== 'Unknown') {
    return messageOf(error);
  }
  if (error.code === 404) {
    return `the server could not find the requested resource (get ${resource})`;
  }
  if (error.code === 503) {
    return `the server is currently unable to handle the request (get ${resource})`;
  }
  return error.message;
}
