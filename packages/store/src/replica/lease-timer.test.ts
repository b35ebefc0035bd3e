import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { LeaseTimer } from './lease-timer.ts';

it.each([
  [true, 15_100],
  [false, 18_500],
])('with earlyElection %s, a new leader lets a lease of 15 s expire at %i ms', async (earlyElection, wantedMs) => {
  const clock = new VirtualClock();
  const timer = new LeaseTimer(clock, { earlyElection, electionMs: 3_000 });
  await clock.advance(100);
  timer.restart([{ id: 1n, ttlSeconds: 15 }]);
  while (timer.takeExpired(1_000).length === 0) await clock.advance(100);
  expect(clock.monotonicMs()).toBe(wantedMs);
});
