import { createMetrics } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { portableMetrics } from './metrics.ts';

function scrape(metrics) {
  metrics.counter('unused_total', 'never changed');
  metrics.counter('plain_total', 'without labels').inc(2);
  const requests = metrics.counter('requests_total', 'with labels', ['verb', 'code']);
  requests.inc({ verb: 'get', code: '200' });
  requests.labels('get', '200').inc(3);
  requests.labels({ verb: 'put', code: '409' }).inc();
  const depth = metrics.gauge('depth', 'up and down', ['name']);
  depth.set({ name: 'a' }, 5);
  depth.labels('a').dec();
  const read = metrics.gauge('read', 'at scrape time', ['name']);
  read.set({ name: 'old' }, 1);
  read.collect = () => {
    read.reset();
    read.set({ name: 'new' }, 7);
  };
  const seconds = metrics.histogram('seconds', 'how long', [0.1, 1]);
  seconds.observe(0.5);
  seconds.labels().observe(2);
  return metrics.registry.metrics();
}

it("is written as the library's metrics are", async () => {
  expect(await scrape(portableMetrics())).toBe(await scrape(createMetrics()));
});
