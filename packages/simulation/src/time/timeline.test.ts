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
