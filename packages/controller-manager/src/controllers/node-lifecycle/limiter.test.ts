import { describe, expect, it } from 'vitest';
import { newLimiter, swapLimiter, takeToken, untilTokenMs } from './limiter.ts';

describe("a zone's limiter", () => {
  it('admits one node at once, and the next after ten seconds', () => {
    const emptied = takeToken(newLimiter(0.1, 0), 0);
    expect(takeToken(emptied, 9_900)).toBeUndefined();
    expect(takeToken(emptied, 10_000)).toBeDefined();
  });

  it.each([
    [0.1, 10_000],
    [0.15, 6_700],
    [2, 500],
    [1_000, 100],
    [0, undefined],
  ])('at the rate %d is tried again after %s ms', (rate, afterMs) => {
    expect(untilTokenMs(takeToken(newLimiter(rate, 0), 0), 0)).toBe(afterMs);
  });

  it("is empty after a stop with upstream's swap", () => {
    const resumed = swapLimiter(swapLimiter(newLimiter(0.1, 0), 0, 0), 0.1, 60_000);
    expect(untilTokenMs(resumed, 60_000)).toBe(10_000);
    expect([resumed.isSwapped, takeToken(resumed, 70_000).isSwapped]).toEqual([true, false]);
  });

  it("stays stopped if upstream's swap gives it the rate 1", () => {
    const swapped = swapLimiter(swapLimiter(newLimiter(1, 0), 0, 0), 1, 5_000);
    expect(takeToken(swapped, 60_000)).toBeUndefined();
  });
});
