import type { Metrics } from '../ops/metrics.ts';

/** Values by series, such as `requests_total{code=200,verb=GET}`. The labels are sorted, and empty ones are left out. */
export type Samples = Readonly<Record<string, number>>;

/** A sum of durations has rounding errors below this many digits. */
const SIGNIFICANT_DIGITS = 13;

/** @param text in Prometheus' text format */
export function parseSamples(text: string): Samples {
  const samples: Record<string, number> = {};
  for (const [, name, labelText = '', value] of text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)/gm)) {
    const pairs = [...labelText.matchAll(/(\w+)="([^"]*)"/g)].filter(([, , content]) => content !== '');
    const labels = pairs.map(([, label, content]) => `${label}=${content}`).sort();
    const series = labels.length === 0 ? `${name}` : `${name}{${labels.join()}}`;
    samples[series] = Number(Number(value).toPrecision(SIGNIFICANT_DIGITS));
  }
  return samples;
}

export async function scrape({ registry }: Pick<Metrics, 'registry'>): Promise<Samples> {
  return parseSamples(await registry.metrics());
}
