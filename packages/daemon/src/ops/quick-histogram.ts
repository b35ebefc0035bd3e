import type { Registry } from '@prometheus-io/client';
import { getOrInsert } from '@wherry/formats';
import { onSeriesRemoval } from './remove-series.ts';

type Labels = Readonly<Record<string, string>>;

/** One set of labels of a {@link QuickHistogram}. */
export interface Observer {
  observe(seconds: number): void;
}

class Series implements Observer {
  readonly labels: Labels;
  readonly bounds: readonly number[];
  /** The count of each bucket. The counts are not cumulative. */
  readonly counts: number[];
  sum = 0;

  constructor(labels: Labels, bounds: readonly number[]) {
    this.labels = labels;
    this.bounds = bounds;
    this.counts = Array.from({ length: bounds.length + 1 }, () => 0);
  }

  observe(seconds: number): void {
    const { bounds, counts } = this;
    let bucket = 0;
    while (bucket < bounds.length && seconds > (bounds[bucket] ?? 0)) {
      bucket += 1;
    }
    counts[bucket] = (counts[bucket] ?? 0) + 1;
    this.sum += seconds;
  }
}

/**
 * A histogram for hot paths. The library's looks up the labels on every observation, which costs ten times as much as
 * the addition.
 */
export class QuickHistogram {
  readonly #bounds: readonly number[];
  readonly #series = new Map<string, Series>();

  constructor(registry: Registry, name: string, help: string, boundsSeconds: readonly number[]) {
    this.#bounds = boundsSeconds;
    const get = async () => ({ name, help, type: 'histogram', values: this.#values(name), aggregator: 'sum' });
    registry.registerMetric({ name, get } as never);
    onSeriesRemoval(registry, (isGone) => {
      for (const [key, { labels }] of this.#series) {
        if (isGone(labels, name)) {
          this.#series.delete(key);
        }
      }
    });
  }

  /** The series with these labels. Keep the result, since looking it up is the slow part. */
  labels(labels: Labels): Observer {
    return getOrInsert(this.#series, JSON.stringify(labels), () => new Series(labels, this.#bounds));
  }

  #values(name: string): readonly { metricName: string; labels: Labels; value: number }[] {
    return [...this.#series.values()].flatMap(({ labels, counts, sum }) => {
      let total = 0;
      const buckets = counts.map((count, index) => {
        total += count;
        const le = boundText(this.#bounds[index]);
        return { metricName: `${name}_bucket`, labels: { ...labels, le }, value: total };
      });
      // As upstream, a series without observations is omitted.
      if (total === 0) {
        return [];
      }
      return [
        ...buckets,
        { metricName: `${name}_sum`, labels, value: sum },
        { metricName: `${name}_count`, labels, value: total },
      ];
    });
  }
}

/** Formats a bucket bound as Go does (`1e+06`), because dashboards select buckets by this text. */
function boundText(bound: number | undefined): string {
  if (bound === undefined) {
    return '+Inf';
  }
  const isPlain = bound === 0 || (bound >= 1e-4 && bound < 1e6);
  return isPlain ? String(bound) : bound.toExponential().replace(/(?<=[+-])\d$/, '0$&');
}

/** Multiplies as Prometheus' ExponentialBuckets does, so that the bounds have the same rounding errors. */
export function exponentialBuckets(start: number, factor: number, count: number): readonly number[] {
  const bounds: number[] = [];
  for (let bound = start; bounds.length < count; bound *= factor) {
    bounds.push(bound);
  }
  return bounds;
}

/** The default buckets of Prometheus' client for Go, in seconds. */
export const DEFAULT_BUCKETS: readonly number[] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
