import Registry from '@prometheus-io/client/lib/registry.js';
import { type IsGone, type Metrics, onSeriesRemoval, QuickHistogram } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';

type Labels = Readonly<Record<string, string>>;
/** The arguments of the library's `labels`: an object, or the values in order. */
type LabelArguments = [Labels] | string[];

/**
 * A daemon's metrics in the registry of Prometheus' client. Its own counters, gauges and histograms need Node.js,
 * so these have the methods of them that daemons use.
 */
export function portableMetrics(): Metrics {
  const registry = new Registry();
  const scalar =
    (type: 'counter' | 'gauge') =>
    (name: string, help: string, labelNames: readonly string[] = []) => {
      const metric = new Scalar({ name, help, type }, labelNames);
      registry.registerMetric(metric as never);
      onSeriesRemoval(registry, (isGone) => metric.removeGone(isGone));
      return metric as never;
    };
  return {
    registry,
    counter: scalar('counter'),
    gauge: scalar('gauge'),
    histogram(name, help, buckets, labelNames = []) {
      const histogram = new QuickHistogram(registry, name, help, buckets);
      const labels = (...given: LabelArguments) => histogram.labels(labelsOf(labelNames, given));
      const observe = (first: Labels | number, seconds = 0) =>
        typeof first === 'number' ? labels().observe(first) : labels(first).observe(seconds);
      return { labels, observe } as never;
    },
  };
}

function labelsOf(names: readonly string[], given: LabelArguments): Labels {
  const [first] = given;
  const entries = names.map((name, index) => [name, typeof first === 'object' ? first[name] : given[index]]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** A counter or a gauge. */
class Scalar {
  readonly name: string;
  /** This is called before each scrape. */
  collect?: () => void;
  readonly #head: { readonly type: string };
  readonly #labelNames: readonly string[];
  readonly #series = new Map<string, { readonly labels: Labels; value: number }>();

  constructor(head: { name: string; help: string; type: string }, labelNames: readonly string[]) {
    this.name = head.name;
    this.#head = head;
    this.#labelNames = labelNames;
    this.reset();
  }

  labels(...given: LabelArguments) {
    const labels = labelsOf(this.#labelNames, given);
    const key = Object.values(labels).join('\n');
    const series = () => getOrInsert(this.#series, key, () => ({ labels, value: 0 }));
    const set = (value = 0): void => {
      series().value = value;
    };
    const inc = (amount = 1): void => set(series().value + amount);
    return { set, inc, dec: (amount = 1) => inc(-amount) };
  }

  inc = this.#change('inc');
  dec = this.#change('dec');
  set = this.#change('set');

  reset(): void {
    this.#series.clear();
    if (this.#labelNames.length === 0) {
      this.set(0);
    }
  }

  removeGone(isGone: IsGone): void {
    for (const [key, { labels, value }] of this.#series) {
      const isCounting = this.#head.type === 'gauge' && value !== 0;
      if (!isCounting && isGone(labels, this.name)) {
        this.#series.delete(key);
      }
    }
  }

  remove(...given: LabelArguments): void {
    this.#series.delete(Object.values(labelsOf(this.#labelNames, given)).join('\n'));
  }

  get(): object {
    this.collect?.();
    return { ...this.#head, values: [...this.#series.values()] };
  }

  #change(method: 'inc' | 'dec' | 'set') {
    return (first?: Labels | number, amount?: number): void =>
      typeof first === 'object' ? this.labels(first)[method](amount) : this.labels()[method](first);
  }
}
