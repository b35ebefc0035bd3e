import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { Observations } from './observations.ts';
import { observedTransport } from './observed-transport.ts';

test.each([
  ['PUT', 200, 4999, []],
  ['PUT', 409, 0, []],
  ['POST', 500, 7000, ['a write hung', 'a write got 500']],
  ['GET', 429, 7000, ['a read got 429']],
])('%s that gets %i after %i ms', async (method, status, tookMs, facts) => {
  const clock = new VirtualClock();
  const observations = new Observations(clock);
  const server = { request: () => clock.sleep(tookMs).then(() => ({ status })) };
  const answered = observedTransport(server, clock, observations).request({ method, path: '/' });
  await clock.advance(10_000);
  expect(await answered).toEqual({ status });
  expect(observations.all.map(({ fact }) => fact)).toEqual(facts);
});
