import { expect, it } from 'vitest';
import { createMetrics } from './metrics.ts';
import { QuickCounter } from './quick-counter.ts';
import { QuickHistogram } from './quick-histogram.ts';
import { removeSeries } from './remove-series.ts';

it('removes series of every kind of metric, and those of a gauge once they are 0', async () => {
  const metrics = createMetrics();
  const { registry } = metrics;
  const counters = [metrics.counter('a', 'help', ['name']), new QuickCounter(registry, 'b', 'help')];
  const histograms = [metrics.histogram('c', 'help', [], ['name']), new QuickHistogram(registry, 'd', 'help', [])];
  const gauges = [metrics.gauge('e', 'help', ['name']), new QuickCounter(registry, 'f', 'help', 'gauge')];
  for (const name of ['gone', 'kept']) {
    for (const metric of [...counters, ...gauges]) {
      metric.labels({ name }).inc();
    }
    for (const histogram of histograms) {
      histogram.labels({ name }).observe(1);
    }
  }
  const metricsOf = async (name: string) => {
    removeSeries(registry, (labels) => labels['name'] === 'gone');
    const lines = (await registry.metrics()).split('\n').filter((line) => line.includes(name));
    return [...new Set(lines.map((line) => line[0]))].join('');
  };
  expect([await metricsOf('gone'), await metricsOf('kept')]).toEqual(['ef', 'abcdef']);
  for (const gauge of gauges) {
    gauge.labels({ name: 'gone' }).inc(-1);
  }
  expect(await metricsOf('gone')).toBe('');
});
