import { expect, it } from 'vitest';
import { Timeline } from './timeline.ts';

it('lets time pass for a delay that is only a rounding error', async () => {
  const timeline = new Timeline(setImmediate);
  await timeline.advance(65_874.7);
  const startMs = timeline.nowMs;
  const firedMs = [];
  for (const ms of [7e-12, 0]) timeline.after(ms, () => firedMs.push(timeline.nowMs));
  await timeline.advance(1);
  expect(firedMs.map((ms) => ms > startMs)).toEqual([false, true]);
});

it('lets time pass only during run, and not while it is held', async () => {
  const timeline = new Timeline(setImmediate);
  const fired = new Promise((resolve) => timeline.after(5, resolve));
  timeline.after(6, () => undefined);
  const turns = async () => {
    for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate);
    return timeline.nowMs;
  };
  expect(await turns()).toBe(0);
  const release = timeline.hold();
  const running = timeline.run(fired);
  expect(await turns()).toBe(0);
  release();
  await running;
  expect(await turns()).toBe(5);
});
