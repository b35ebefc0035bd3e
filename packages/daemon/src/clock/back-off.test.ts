import { expect, test } from 'vitest';
import { backOff, withBackoffEnds } from './back-off.ts';
import { VirtualClock } from './virtual-clock.ts';

test('an administrator ends the back-offs that are under way, but no sleep and no later back-off', async () => {
  const virtual = new VirtualClock();
  const { clock, endBackoffs } = withBackoffEnds(virtual);
  const { signal } = new AbortController();
  const ended = [];
  void backOff(clock, 1_000, signal).then((wasEnded) => ended.push(['first', wasEnded]));
  void clock.sleep(1_000).then(() => ended.push(['sleep']));
  endBackoffs();
  void backOff(clock, 1_000, signal).then((wasEnded) => ended.push(['later', wasEnded]));
  await virtual.advance(999);
  expect(ended).toEqual([['first', true]]);
  await virtual.advance(1);
  expect(ended.slice(1)).toEqual([['sleep'], ['later', false]]);
});
