import { setImmediate } from 'node:timers/promises';
import { FaultRegistry, seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { lagging } from './lagging.ts';

/**
 * Items arrive at 100, 200 and 300 ms.
 * @returns when each was yielded
 */
async function deliveries(faultMs) {
  const clock = new VirtualClock();
  const startMs = clock.monotonicMs();
  const nowMs = () => clock.monotonicMs() - startMs;
  async function* source() {
    for (const item of 'abc') {
      yield await clock.sleep(100).then(() => item);
    }
  }
  const faults = new FaultRegistry(clock, seededRandom(1));
  // The shorter lag must not hide the longer one.
  for (const lagMs of [1, 1000]) {
    faults.add({ kind: 'cache', lagMs }, 'a test', faultMs);
  }
  const late = lagging(source(), faults, clock, new AbortController().signal);
  const delivered = Array.fromAsync(late, (item) => `${item} ${nowMs()}`);
  while (nowMs() < 4000) {
    await setImmediate().then(() => clock.advance(100));
  }
  return delivered;
}

test('every item is late by the same time', async () => {
  expect(await deliveries(4000)).toEqual(['a 1100', 'b 1200', 'c 1300']);
});

test('the end of the lag releases what was held back', async () => {
  expect(await deliveries(500)).toEqual(['a 500', 'b 500', 'c 500']);
});
