import { Counter, Gauge, Registry } from '@prometheus-io/client';
import { expect, it } from 'vitest';
import { QuickCounter } from './quick-counter.ts';

it.each([
  ['counter', Counter],
  ['gauge', Gauge],
])("is written as the library's %s", async (type, Metric) => {
  const ours = new Registry();
  const theirs = new Registry();
  const quick = new QuickCounter(ours, 'things', 'Things.', type);
  for (const metric of [
    quick,
    new Metric({ name: 'things', help: 'Things.', labelNames: ['a'], registers: [theirs] }),
  ]) {
    metric.labels({ a: 'unused' });
    metric.labels({ a: '"x"' }).inc();
    metric.labels({ a: '"x"' }).inc(2);
  }
  expect(await ours.metrics()).toBe(await theirs.metrics());
});
