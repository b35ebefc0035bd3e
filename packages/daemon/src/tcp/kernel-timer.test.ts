import { expect, test } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { KernelTimer } from './kernel-timer.ts';

// At 250 Hz the levels of Linux's timer wheel have slots of 4 ms, 32 ms from 63 jiffies on, 256 ms, and so on.
test.each([
  [0, 8],
  [248, 252],
  [252, 256],
  [1_000, 1_024],
  [2_016, 2_048],
  [30_000, 30_720],
])('a timer of %i ms fires at the end of its slot, at %i ms', async (ms, dueMs) => {
  const clock = new VirtualClock();
  const fired: number[] = [];
  new KernelTimer(clock).set(ms, () => fired.push(clock.monotonicMs()));
  await clock.advance(60_000);
  expect(fired).toEqual([dueMs]);
});

test('a timer is set until it fires or is canceled', async () => {
  const clock = new VirtualClock();
  const timer = new KernelTimer(clock);
  timer.set(10, () => {});
  expect(timer.isSet).toBe(true);
  await clock.advance(20);
  expect(timer.isSet).toBe(false);
  timer.set(10, () => expect.unreachable());
  timer.cancel();
  expect([timer.isSet, clock.pendingTimers]).toEqual([false, 0]);
});
