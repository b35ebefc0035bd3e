import { getEventListeners } from 'node:events';
import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { Wakes } from './wakeups.ts';

it('waits for a change, for a time or for the end, and leaves nothing with the signal', async () => {
  const clock = new VirtualClock();
  const wakes = new Wakes(clock);
  const end = new AbortController();
  let turns = 0;
  const turn = async () => {
    await wakes.next(1_000, end.signal);
    turns++;
  };
  const byTime = turn();
  await clock.advance(999);
  expect(turns).toBe(0);
  await clock.advance(100);
  await byTime;
  expect(getEventListeners(end.signal, 'abort')).toHaveLength(0);
  const byChange = turn();
  wakes.wake();
  await clock.advance(100);
  await byChange;
  end.abort();
  const atTheEnd = turn();
  await clock.advance(100);
  await atTheEnd;
  expect(turns).toBe(3);
});
