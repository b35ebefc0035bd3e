import { compileLabelSelector, formatLabelFilter, type LabelSelector, milliValue, StatusError } from '@wherry/api';
import { type ApiClient, readBody } from '@wherry/client';
import { parseDuration } from '@wherry/formats';

/** Of metrics.k8s.io: what a pod's containers use. */
export interface ContainerUsages {
  readonly pod: string;
  readonly atMs: number;
  readonly windowMs: number;
  readonly containers: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[];
}

/** Of custom.metrics.k8s.io; in thousandths. */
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

/** Upstream's, where an adapter names none. */
const windowMsUsual = 60_000;
/** Adapters serve one or the other. */
const customVersions = ['v1beta2', 'v1beta1'] as const;

/** Reads the three APIs that autoscalers live on. Errors are upstream's texts, for they end up in conditions. */
export class MetricsApi {
  readonly #client: ApiClient;

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /** @param selector as text */
  async ofPods(namespace: string, selector: string, signal: AbortSignal): Promise<readonly ContainerUsages[]> {
    const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods?${new URLSearchParams({ labelSelector: selector })}`;
    const { items = [] } = await this.#read<PodMetricsList>('resource', 'pods.metrics.k8s.io', path, signal);
    if (items.length === 0) throw new Error('no metrics returned from resource metrics API');
    return items.map(({ metadata, timestamp = '', window = '', containers = [] }) => ({
      pod: metadata?.name ?? '',
      atMs: Date.parse(timestamp),
      windowMs: parseDuration(window) ?? windowMsUsual,
      containers,
    }));
  }

  /** @param objects `pods/*`, `services/web`, `ingresses.networking.k8s.io/main`, or empty for the namespace itself */
  async ofObjects(
    namespace: string,
    objects: string,
    metric: string,
    selectors: { readonly objects?: string; readonly metric: LabelSelector | undefined },
    signal: AbortSignal,
  ): Promise<readonly ObjectValue[]> {
    const query = new URLSearchParams();
    if (selectors.objects !== undefined) query.set('labelSelector', selectors.objects);
    if (selectors.metric !== undefined) query.set('metricLabelSelector', textOf(selectors.metric));
    const where = objects === '' ? `metrics/${metric}` : `${objects}/${metric}`;
    const { items = [] } = await this.#custom(`namespaces/${namespace}/${where}?${query}`, signal);
    if (items.length === 0) throw new Error('no metrics returned from custom metrics API');
    return items.map(({ describedObject, timestamp = '', windowSeconds, value }) => ({
      object: describedObject?.name ?? '',
      value: milliValue(value),
      atMs: Date.parse(timestamp),
      windowMs: windowSeconds === undefined ? windowMsUsual : windowSeconds * 1000,
    }));
  }

  async #custom(path: string, signal: AbortSignal): Promise<MetricValueList> {
    let problem: unknown;
    for (const version of customVersions) {
      try {
        return await this.#read(
          'custom',
          'custom.metrics.k8s.io',
          `/apis/custom.metrics.k8s.io/${version}/${path}`,
          signal,
        );
      } catch (error) {
        problem ??= error;
      }
    }
    throw problem;
  }

  /** All values of a metric from outside of the cluster, in thousandths. */
  async external(
    namespace: string,
    metric: string,
    selector: LabelSelector | undefined,
    signal: AbortSignal,
  ): Promise<readonly number[]> {
    const query = selector === undefined ? '' : `?${new URLSearchParams({ labelSelector: textOf(selector) })}`;
    const path = `/apis/external.metrics.k8s.io/v1beta1/namespaces/${namespace}/${metric}${query}`;
    const { items = [] } = await this.#read<MetricValueList>(
      'external',
      `${metric}.external.metrics.k8s.io`,
      path,
      signal,
    );
    if (items.length === 0) throw new Error('no metrics returned from external metrics API');
    return items.map(({ value }) => milliValue(value));
  }

  async #read<T>(api: string, what: string, path: string, signal: AbortSignal): Promise<T> {
    try {
      const response = await this.#client.raw({ method: 'GET', path, headers: { accept: 'application/json' }, signal });
      return JSON.parse((await readBody(response)).toString()) as T;
    } catch (error) {
      throw new Error(`unable to fetch metrics from ${api} metrics API: ${clientWords(error, what)}`, { cause: error });
    }
  }
}

function textOf(selector: LabelSelector): string {
  return formatLabelFilter(compileLabelSelector(selector));
}

/** client-go's words for answers that are no Status: those of an API that nobody serves, or serves now. */
function clientWords(error: unknown, what: string): string {
  if (!(error instanceof StatusError) || error.reason !== 'Unknown')
    return error instanceof Error ? error.message : String(error);
  if (error.code === 404) return `the server could not find the requested resource (get ${what})`;
  if (error.code === 503) return `the server is currently unable to handle the request (get ${what})`;
  return error.message;
}
