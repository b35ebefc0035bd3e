// The result of querying a metrics API for one metric of an autoscaler.

/** `value` is in milli-units. */
export interface PodMetric {
  readonly value: number;
  readonly atMs: number;
  /** The window over which the value was averaged. */
  readonly windowMs: number;
}

/** The keys are the names of the pods. */
export type PodMetrics = ReadonlyMap<string, PodMetric>;

export type Reading =
  | { readonly kind: 'pods'; readonly metrics: PodMetrics }
  /** An Object or External metric. */
  | { readonly kind: 'value'; readonly value: number }
  | { readonly kind: 'failed'; readonly message: string };

/** A metric is unavailable. The message appears in conditions and events. */
export class MetricFailure extends Error {
  override readonly name = 'MetricFailure';
}
