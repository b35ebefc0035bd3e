import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { type Rate, RateLimiter } from './rate-limiter.ts';

test.each<[Rate, number[]]>([
  [{ perSecond: -1, burst: 1 }, [0, 0, 0, 0]],
  [{ perSecond: 2, burst: 1 }, [0, 500, 1000, 1500]],
  [{ perSecond: 1, burst: 3 }, [0, 0, 0, 1000]],
])('with %j work resumes after %j ms', async (rate, expected) => {
  const clock = new VirtualClock();
  const rateLimiter = new RateLimiter(rate, clock);
  const times: number[] = [];
  const work = async () => {
    for (const _ of expected) {
      await rateLimiter.next(new AbortController().signal);
      times.push(clock.monotonicMs());
    }
  };
  void work();
  await clock.advance(10_000);
  expect(times).toEqual(expected);
});
