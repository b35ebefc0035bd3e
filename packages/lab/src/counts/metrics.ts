import type { MetricQuery } from '../experiments/experiment.ts';

/** Whose metrics an expectation reads unless it names a daemon. */
export const DEFAULT_DAEMON = 'apiserver';

/** A daemon's metrics in Prometheus' text format, or why they could not be read. */
export type Scrape = string | Error;

/**
 * The sum of the series that a query selects at the second scrape, or how much it rose since the first.
 * @throws Error if a scrape failed, or the daemon has no such metric
 */
export function metricValue({ metric, daemon }: MetricQuery, before: Scrape | undefined, after: Scrape): number {
  if (before instanceof Error) {
    throw before;
  }
  if (after instanceof Error) {
    throw after;
  }
  const [name = ''] = metric.split('{');
  // A series appears with its first sample, but its family is always declared.
  const family = name.replace(/_(bucket|sum|count)$/, '');
  if (!new RegExp(`^# TYPE (${name}|${family}) `, 'm').test(after)) {
    throw new Error(`${daemon} has no metric ${name}`);
  }
  const now = sumOf(after, metric);
  if (before === undefined) {
    return now;
  }
  const started = (text: string) => sumOf(text, 'process_start_time_seconds');
  // A restart resets the counters.
  return started(before) === started(after) ? now - sumOf(before, metric) : now;
}

const labelsOf = (text: string): readonly string[] => text.match(/\w+="(?:[^"\\]|\\.)*"/g) ?? [];

function sumOf(text: string, selector: string): number {
  const [name] = selector.split('{');
  const wanted = labelsOf(selector);
  let sum = 0;
  for (const [, series, labels = '', value] of text.matchAll(/^([\w:]+)(\{.*\})? (\S+)/gm)) {
    if (series === name && wanted.every((label) => labelsOf(labels).includes(label))) {
      sum += Number(value);
    }
  }
  return sum;
}
