import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';
import { startOf } from '../time/start.ts';

const spanOf = (values) => Math.max(...values) - Math.min(...values);

test('the first ten seeds begin at different seconds of a minute, hours of the day and ages of the cluster', () => {
  const starts = Array.from({ length: 10 }, (_, index) => startOf(index + 1));
  expect(spanOf(starts.map(({ timeOfDayMs }) => timeOfDayMs % 60_000))).toBeGreaterThan(30_000);
  expect(spanOf(starts.map(({ timeOfDayMs }) => timeOfDayMs))).toBeGreaterThan(12 * 3_600_000);
  expect(spanOf(starts.map(({ ageMs }) => ageMs))).toBeGreaterThan(15_000);
});

const fileOf = (cluster) => `title: A\ncluster: ${cluster}\nsteps: [{ wait: 1s }]`;

test("an experiment begins at its seed's moment, unless it names the time of day", async () => {
  const { timeOfDayMs, ageMs } = startOf(1);
  const fixed = await play(fileOf("{ timeOfDay: '02:59:30' }"));
  const upMs = fixed.startedMs - Date.UTC(2025, 0, 1, 2, 59, 30);
  expect(upMs).toBeGreaterThan(0);
  expect(upMs).toBeLessThan(15_000);
  const { startedMs } = await play(fileOf('{}'));
  expect(startedMs - Date.UTC(2025, 0, 1) - timeOfDayMs - ageMs).toBeCloseTo(upMs, -3);
});

test.each(["'24:00'", '259', 'noon'])('the time of day %s is refused', (value) => {
  expect(() => play(fileOf(`{ timeOfDay: ${value} }`))).toThrow("such as '02:59'");
});
