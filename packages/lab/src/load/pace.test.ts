import { sleepOn } from '@wherry/daemon';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Pace } from './pace.ts';

const clock = {
  monotonicMs: () => Date.now(),
  setTimer(ms, fn) {
    const timer = setTimeout(fn, ms);
    return { cancel: () => clearTimeout(timer) };
  },
  sleep: (ms) => sleepOn(clock, ms),
};

test('a load slows down while nothing happens and nothing measures it, and is back at once', async () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  let isMeasured = true;
  let requests = 0;
  const pace = new Pace(clock, () => !isMeasured);
  void (async () => {
    for (; ; requests++) {
      await pace.pause(100, 1_000);
    }
  })();
  const during = async (ms) => {
    requests = 0;
    await vi.advanceTimersByTimeAsync(ms);
    return requests;
  };
  expect(await during(10_000)).toBe(100);
  isMeasured = false;
  expect(await during(10_500)).toBe(10);
  pace.quicken();
  expect(await during(300)).toBe(4);
});
