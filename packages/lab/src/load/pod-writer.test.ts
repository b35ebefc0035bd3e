import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { Pace } from './pace.ts';
import { PodWriter } from './pod-writer.ts';

test.each([
  [false, 151],
  [true, 2],
])('its requests in 30 s (rare: %s); it stops without waiting for the next', async (isRare, wanted) => {
  const clock = new VirtualClock();
  let requests = 0;
  const count = async () => {
    requests++;
  };
  const writer = new PodWriter({ create: count, patch: count, delete: count }, clock, 'lab');
  writer.start(new Pace(clock, () => false), isRare);
  await clock.advance(30_100);
  await Promise.all([writer.stop(), clock.advance(200)]);
  expect(requests).toBe(wanted);
});
