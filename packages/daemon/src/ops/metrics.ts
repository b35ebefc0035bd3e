import { Counter, Gauge, Histogram, Registry } from '@prometheus-io/client';
import { onSeriesRemoval } from './remove-series.ts';

/** A daemon's metrics: its own registry, never the library's global one. */
export interface Metrics {
  readonly registry: Registry;
  counter(name: string, help: string, labels?: readonly string[]): Counter<string>;
  gauge(name: string, help: string, labels?: readonly string[]): Gauge<string>;
  histogram(
    name: string,
    help: string,
    bucketsSeconds: readonly number[],
    labels?: readonly string[],
  ): Histogram<string>;
}

/** The library's declared way to list series is asynchronous, and runs what a scrape would. */
interface LibraryMetric {
  readonly name: string;
  remove(labels: Record<string, string>): void;
  readonly store: { values(): Iterable<{ readonly labels: Record<string, string>; readonly value?: number }> };
}

export function createMetrics(): Metrics {
  const registry = new Registry();
  const common = (name: string, help: string, labels: readonly string[]) => ({
    name,
    help,
    labelNames: [...labels],
    registers: [registry],
  });
  const removable = <M extends object>(metric: M): M => {
    const library = metric as LibraryMetric;
    onSeriesRemoval(registry, (isGone) => {
      for (const { labels, value } of library.store.values()) {
        const isCounting = metric instanceof Gauge && value !== 0;
        if (!isCounting && isGone(labels, library.name)) {
          library.remove(labels);
        }
      }
    });
    return metric;
  };
  return {
    registry,
    counter: (name, help, labels = []) => removable(new Counter(common(name, help, labels))),
    gauge: (name, help, labels = []) => removable(new Gauge(common(name, help, labels))),
    histogram: (name, help, buckets, labels = []) =>
      removable(new Histogram({ ...common(name, help, labels), buckets: [...buckets] })),
  };
}
