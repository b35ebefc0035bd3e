import type { Metrics } from './metrics.ts';

/** A metric whose series are read at each scrape, so that nothing has to keep them current or remove old ones. */
export function metricAtScrape(
  { registry }: Metrics,
  type: 'counter' | 'gauge',
  name: string,
  help: string,
  read: () => readonly { readonly labels: Readonly<Record<string, string>>; readonly value: number }[],
): void {
  registry.registerMetric({ name, get: () => ({ name, help, type, values: read() }) } as never);
}
