import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { stallFreeClock } from './stall-free-clock.ts';

const stall = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

it('a timer outlasts a longer stall, and fires afterwards unless it is cancelled', async () => {
  const fired = [];
  const cancelled = stallFreeClock.setTimer(150, () => fired.push('cancelled'));
  const slept = stallFreeClock.sleep(200).then(() => fired.push('slept'));
  stall(250);
  await nextTurn();
  await nextTurn();
  expect(fired).toEqual([]);
  cancelled.cancel();
  await slept;
  expect(fired).toEqual(['slept']);
});
