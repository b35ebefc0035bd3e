import { expect, it } from 'vitest';
import { Timeline } from './timeline.ts';

it('lets time pass for a delay that is only a rounding error', async () => {
  const timeline = new Timeline(setImmediate);
  await timeline.advance(65_874.7);
  const startMs = timeline.nowMs;
  const firedMs = [];
  for (const ms of [7e-12, 0]) {
    timeline.after(ms, () => firedMs.push(timeline.nowMs));
  }
  await timeline.advance(1);
  expect(firedMs.map((ms) => ms > startMs)).toEqual([false, true]);
});

it('lets time pass only during run, and not while it is held', async () => {
  const timeline = new Timeline(setImmediate);
  const fired = new Promise((resolve) => timeline.after(5, resolve));
  timeline.after(6, () => undefined);
  const turns = async () => {
    for (let turn = 0; turn < 5; turn++) {
      await new Promise(setImmediate);
    }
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

it.each([0, 1e-9])('fails a run in which a timer of %d ms is set again without end', async (ms) => {
  const timeline = new Timeline(setImmediate);
  let left = 2_000_000;
  const again = () => {
    left--;
    if (left > 0) {
      timeline.after(ms, again);
    }
  };
  timeline.after(1_500, again);
  await expect(timeline.advance(2_000)).rejects.toThrow('Virtual time stands still at 1500 ms');
});
