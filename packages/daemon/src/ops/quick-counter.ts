import type { Registry } from '@prometheus-io/client';
import { getOrInsert } from '@wherry/formats';
import { onSeriesRemoval } from './remove-series.ts';

type Labels = Readonly<Record<string, string>>;

/** One set of labels of a {@link QuickCounter}. */
export class Count {
  /** Undefined until the first change, and not shown until then. */
  value: number | undefined;

  inc(amount = 1): void {
    this.value = (this.value ?? 0) + amount;
  }
}

/** A counter, or a gauge that is counted up and down, for hot paths. The library's look up labels on every change. */
export class QuickCounter {
  readonly #series = new Map<string, { readonly labels: Labels; readonly count: Count }>();

  constructor(registry: Registry, name: string, help: string, type: 'counter' | 'gauge' = 'counter') {
    const get = async () => {
      const all = [...this.#series.values()].map(({ labels, count }) => ({ labels, value: count.value }));
      return { name, help, type, values: all.filter(({ value }) => value !== undefined), aggregator: 'sum' };
    };
    registry.registerMetric({ name, get } as never);
    onSeriesRemoval(registry, (isGone) => {
      for (const [key, { labels, count }] of this.#series) {
        const isCounting = type === 'gauge' && (count.value ?? 0) !== 0;
        if (!isCounting && isGone(labels, name)) {
          this.#series.delete(key);
        }
      }
    });
  }

  /** The series with these labels. Keep the result, since looking it up is the slow part. */
  labels(labels: Labels): Count {
    return getOrInsert(this.#series, JSON.stringify(labels), () => ({ labels, count: new Count() })).count;
  }
}
