import { getEventListeners } from 'node:events';
import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { Wakeups } from './wakeups.ts';

it('Wakeups waits for a change, a timeout or the abort, and removes its listener', async () => {
  const clock = new VirtualClock();
  const wakeups = new Wakeups(clock);
  const end = new AbortController();
  let turns = 0;
  const turn = async () => {
    await wakeups.next(1_000, end.signal);
    turns++;
  };
  const byTime = turn();
  await clock.advance(999);
  expect(turns).toBe(0);
  await clock.advance(100);
  await byTime;
  expect(getEventListeners(end.signal, 'abort')).toHaveLength(0);
  const byChange = turn();
  wakeups.wake();
  await clock.advance(100);
  await byChange;
  end.abort();
  const atTheEnd = turn();
  await clock.advance(100);
  await atTheEnd;
  expect(turns).toBe(3);
});
