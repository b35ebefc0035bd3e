import type { Metrics } from './metrics.ts';

interface Series {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** A metric whose series are read at each scrape, so that nothing has to keep them current or remove old ones. */
export function metricAtScrape(
  { registry }: Metrics,
  type: 'counter' | 'gauge',
  name: string,
  help: string,
  read: () => readonly Series[],
): void {
  registry.registerMetric({ name, get: () => ({ name, help, type, values: read() }) } as never);
}

/** One series for each distinct set of labels, whose value is how often that occurs. */
export function seriesOfCounts(all: readonly Series['labels'][]): readonly Series[] {
  const groups = Map.groupBy(all, (labels) => JSON.stringify(labels));
  return [...groups].map(([labels, { length }]) => ({ labels: JSON.parse(labels), value: length }));
}
