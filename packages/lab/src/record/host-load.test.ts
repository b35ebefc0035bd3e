import { expect, test } from 'vitest';
import { measureLoad } from './host-load.ts';

test.each([
  [[0, 9, 1, 0], 2.5, false],
  [[4, 4], 4, false],
  [[4, 5], 4.5, true],
])('runnable threads %j on two cores are a load of %s', async (samples, load, overloaded) => {
  const stop = new AbortController();
  const clock = {
    async sleep() {
      if (samples.length === 0) {
        stop.abort();
      }
      stop.signal.throwIfAborted();
    },
  };
  const cpus = { cores: 2, runnable: () => samples.shift() };
  expect(await measureLoad(cpus, clock, stop.signal)).toEqual({ cores: 2, load, overloaded });
});
