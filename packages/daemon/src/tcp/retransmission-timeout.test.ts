import { expect, test } from 'vitest';
import { RetransmissionTimeout } from './retransmission-timeout.ts';

function after(firstMs: number) {
  const timeout = new RetransmissionTimeout();
  timeout.begin(firstMs);
  return timeout;
}

test.each([
  [1_000, 3_000],
  [10, 210],
])(
  'a first round trip of %i ms gives %i ms: three times as long (RFC 6298, 2.2), and at least 200 ms more',
  (rttMs, ms) => {
    expect(after(rttMs).ms).toBe(ms);
  },
);

test('a longer round trip counts by an eighth, and its deviation by a quarter (RFC 6298, 2.3)', () => {
  const timeout = after(1_000);
  timeout.measure(2_600, false);
  expect(timeout.ms).toBe(1_000 + 1_600 / 8 + 4 * (500 + (1_600 - 500) / 4));
});

test('the deviation of a much shorter round trip counts by only a thirty-second', () => {
  const timeout = after(1_000);
  timeout.measure(180, false);
  expect(timeout.ms).toBe(1_000 - 820 / 8 + 4 * (500 + (820 - 500) / 32));
});

test('the margin falls only at the end of a round, by a quarter of what it exceeds the greatest of that round', () => {
  const timeout = after(1_000);
  const timeouts = [true, false, true].map((endsRound) => {
    timeout.measure(1_000, endsRound);
    return timeout.ms;
  });
  // The deviation is 500 ms at first, and then 375, 281.25 and 210.9 ms.
  expect(timeouts).toEqual([3_000, 3_000, 3_000 - (2_000 - 4 * 281.25) / 4]);
});

test('it doubles up to two minutes, until the next measurement', () => {
  const timeout = after(10_000);
  const timeouts = [1, 2, 3].map(() => {
    timeout.double();
    return timeout.ms;
  });
  expect(timeouts).toEqual([60_000, 120_000, 120_000]);
  timeout.measure(10_000, false);
  expect(timeout.ms).toBe(30_000);
});
