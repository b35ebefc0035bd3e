import { expect, it } from 'vitest';
import { createMetrics } from './metrics.ts';
import { exponentialBuckets, QuickHistogram } from './quick-histogram.ts';

it('is written as any other histogram', async () => {
  const { registry } = createMetrics();
  const histogram = new QuickHistogram(registry, 'quick_seconds', 'how long', [0.1, 1]);
  const get = histogram.labels({ verb: 'get' });
  histogram.labels({ verb: 'never' });
  for (const seconds of [0.1, 0.5, 0.25, 7]) {
    get.observe(seconds);
  }
  expect(await registry.metrics()).toBe(`# HELP quick_seconds how long
# TYPE quick_seconds histogram
quick_seconds_bucket{verb="get",le="0.1"} 1
quick_seconds_bucket{verb="get",le="1"} 3
quick_seconds_bucket{verb="get",le="+Inf"} 4
quick_seconds_sum{verb="get"} 7.85
quick_seconds_count{verb="get"} 4
`);
});

it('formats its bucket bounds as Go does', async () => {
  const { registry } = createMetrics();
  new QuickHistogram(registry, 'size_bytes', 'how much', [1000, 604_800, 2_592_000, 1e9]).labels({}).observe(1);
  const bounds = [...(await registry.metrics()).matchAll(/le="(.*?)"/g)].map(([, bound]) => bound);
  expect(bounds).toEqual(['1000', '604800', '2.592e+06', '1e+09', '+Inf']);
});

it('has the bounds of the official workqueue histograms', async () => {
  const { registry } = createMetrics();
  new QuickHistogram(registry, 'wait_seconds', 'how long', exponentialBuckets(1e-8, 10, 10)).labels({}).observe(1);
  const bounds = [...(await registry.metrics()).matchAll(/le="(.*?)"/g)].map(([, bound]) => bound);
  expect(bounds.join(' ')).toBe(
    '1e-08 1e-07 1e-06 9.999999999999999e-06 9.999999999999999e-05 0.001 0.01 0.1 1 10 +Inf',
  );
});
