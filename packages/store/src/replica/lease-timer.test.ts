import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { LeaseTimer } from './lease-timer.ts';

it('a new leader adds an election timeout to a lease, and looks for expired ones every 500 ms', async () => {
  const clock = new VirtualClock();
  const timer = new LeaseTimer(clock, 3_000);
  await clock.advance(100);
  timer.restart([{ id: 1n, ttlSeconds: 15 }]);
  while (timer.takeExpired(1_000).length === 0) {
    await clock.advance(100);
  }
  expect(clock.monotonicMs()).toBe(18_500);
});
