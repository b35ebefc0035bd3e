import { expect, test } from 'vitest';
import { restartDelayMs, restartRows } from './restarts.ts';

test('the delay doubles from 10 s up to five minutes', () => {
  const delays = [restartDelayMs(undefined, 0)];
  while (delays.length < 7) {
    delays.push(restartDelayMs({ delayMs: delays.at(-1) }, 20_000));
  }
  expect(delays.map((ms) => ms / 1000)).toEqual([10, 20, 40, 80, 160, 300, 300]);
});

test('ten minutes without an exit reset it', () => {
  expect(restartDelayMs({ delayMs: 80_000 }, 599_000)).toBe(160_000);
  expect(restartDelayMs({ delayMs: 80_000 }, 601_000)).toBe(10_000);
});

test('status has a row for each daemon that has exited', () => {
  const lastExit = { code: 1, reason: 'leaderelection lost', atMs: 1_000, delayMs: 20_000 };
  const daemons = [
    { name: 'store-1' },
    { name: 'scheduler-1', restarts: 1, lastExit, backingOff: true },
    { name: 'scheduler-2', restarts: 2, lastExit, backingOff: false },
  ];
  expect(restartRows(daemons, 6_200)).toEqual([
    ['scheduler-1', '1', 'in 15s', 'code 1, 5s ago: leaderelection lost'],
    ['scheduler-2', '2', '-', 'code 1, 5s ago: leaderelection lost'],
  ]);
});
