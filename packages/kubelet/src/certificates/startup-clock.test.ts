import { pause, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { startupClock } from './startup-clock.ts';

it.each([
  [true, 3_000, 3_000],
  [false, 3_000, 90_000],
  [true, 70_000, 90_000],
])('with static pods %s and a server that is ready at %d ms, a back-off ends at %d ms', async (has, readyMs, endMs) => {
  const clock = new VirtualClock();
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const request = async () => ({ status: clock.monotonicMs() < readyMs ? 500 : 200, body: [] });
  const retries = startupClock({ request }, { hasStaticPods: () => has, clock, scope });
  const sleep = (ms) => pause(retries, ms, scope.signal).then(() => clock.monotonicMs());
  const first = sleep(90_000);
  const second = first.then(() => sleep(1_000));
  await clock.advance(100_000);
  expect([await first, await second]).toEqual([endMs, endMs + 1_000]);
});
