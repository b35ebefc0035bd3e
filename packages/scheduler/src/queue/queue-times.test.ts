import { expect, it } from 'vitest';
import { backoffEndMs, QUEUE_LIMITS, UPSTREAM_FLUSHES, unschedulableEndMs } from './queue-times.ts';

const upstream = { ...QUEUE_LIMITS, ...UPSTREAM_FLUSHES };

it.each([
  [300, 1, 1_300, 2_000],
  [1_000, 1, 2_000, 3_000],
  [2_001, 2, 4_001, 5_000],
  [300, 9, 10_300, 11_000],
])(
  'a back-off at %d ms after %d failures ends at %d ms, and upstream notices that at %d',
  (atMs, count, promptMs, upstreamMs) => {
    expect(backoffEndMs(QUEUE_LIMITS, atMs, count)).toBe(promptMs);
    expect(backoffEndMs(upstream, atMs, count)).toBe(upstreamMs);
  },
);

it('an unschedulable pod times out at the first flush after five minutes', () => {
  expect(unschedulableEndMs(QUEUE_LIMITS, 10_000, 4_000)).toBe(310_000);
  expect(unschedulableEndMs(upstream, 10_000, 4_000)).toBe(334_000);
});
