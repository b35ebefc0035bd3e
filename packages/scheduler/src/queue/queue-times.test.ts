import { promptLengths, upstreamLengths } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { queueLimits } from '../mitigations.ts';
import { backoffEndMs, unschedulableEndMs } from './queue-times.ts';

const upstream = queueLimits({}, upstreamLengths);
const prompt = queueLimits({}, promptLengths);

it.each([
  [300, 1, 1_300, 2_000],
  [1_000, 1, 2_000, 3_000],
  [2_001, 2, 4_001, 5_000],
  [300, 9, 10_300, 11_000],
])(
  'a back-off at %d ms after %d failures ends at %d ms, and upstream notices that at %d',
  (atMs, count, promptMs, upstreamMs) => {
    expect(backoffEndMs(prompt, atMs, count)).toBe(promptMs);
    expect(backoffEndMs(upstream, atMs, count)).toBe(upstreamMs);
  },
);

it('an unschedulable pod times out at the first flush after five minutes', () => {
  expect(unschedulableEndMs(prompt, 10_000, 4_000)).toBe(311_000);
  expect(unschedulableEndMs(upstream, 10_000, 4_000)).toBe(334_000);
});
