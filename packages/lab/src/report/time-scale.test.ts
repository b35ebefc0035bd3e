import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { roughly } from '@wherry/formats';
import { expect, test } from 'vitest';

const script = readFileSync(new URL('../../page/scale.js', import.meta.url), 'utf8');
const TimeScale = runInNewContext(`${script}\nTimeScale`);

const scaleOf = (timesMs) =>
  TimeScale.ofStory({
    startedMs: 0,
    main: { fromMs: 0, toMs: timesMs.at(-1) },
    statements: timesMs.map((atMs) => ({ atMs })),
  });

test('a recovery of two seconds after minutes of waiting gets a visible share of the timeline', () => {
  const scale = scaleOf([5_000, 58_000, 358_000, 360_000]);
  expect(scale.placeOf(360_000) - scale.placeOf(358_000)).toBeCloseTo(2_000);
  expect(scale.placeOf(360_000)).toBeLessThan(40_000);
  for (const atMs of [0, 6_000, 30_000, 200_000, 359_000, 400_000]) {
    expect(scale.timeAt(scale.placeOf(atMs))).toBeCloseTo(atMs);
  }
});

test('a run without a long wait stays to scale', () => {
  expect(scaleOf([1_000, 2_500, 10_000, 25_000]).placeOf(25_000)).toBe(25_000);
});

test('the page spells a time as every other view does', () => {
  const time = runInNewContext(`${readFileSync(new URL('../../page/lanes.js', import.meta.url), 'utf8')}\ntime`);
  const timesMs = [0, 0.4, 460.5, 999.6, 1049, 1250, 59_949, 59_950, 353_258, 3_599_970, 7_265_000, -1234, -20];
  expect(timesMs.map(time)).toEqual(timesMs.map(roughly));
});
