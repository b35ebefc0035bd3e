import { WorkQueue } from '@wherry/client';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { PeriodicRetries, QuickRetries } from './status-retries.ts';

function periodic() {
  const clock = new VirtualClock();
  const queue = new WorkQueue(clock);
  const retries = new PeriodicRetries(queue, clock, silentLogger);
  return { clock, retries, takenAtMs: queue.take().then(() => clock.monotonicMs()) };
}

it.each([
  ['another node', 'n2', 10_000],
  ['its node', 'n1', 5_000],
])('a status that failed at 3 s, with a new status of %s at 5 s', async (_, node, expectedMs) => {
  const { clock, retries, takenAtMs } = periodic();
  await clock.advance(3_000);
  retries.failed('a', 'n1', new Error('refused'));
  await clock.advance(2_000);
  retries.changed(node);
  await clock.advance(0);
  await clock.advance(20_000);
  expect(await takenAtMs).toBe(expectedMs);
});

it('quick retries leave a failure to the back-off of the queue', () => {
  const retries = new QuickRetries(new WorkQueue(new VirtualClock()));
  expect(() => retries.failed('a', 'n1', new Error('refused'))).toThrow('refused');
});
