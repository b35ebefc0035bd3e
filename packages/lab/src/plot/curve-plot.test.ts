import { expect, test } from 'vitest';
import { runCurveFigures, studyCurveFigures } from './curve-plot.ts';

const curve = (...values) => ({ of: 'pods', from: '<b>', points: values.map((value, index) => [10 * index, value]) });

test('a count is a staircase on an axis of whole numbers, and measurements of one curve share it', () => {
  const figures = runCurveFigures(['least', '<i>'].map((name) => ({ name, curve: curve(2, 1, null, 2) })));
  const [{ title, plot }] = figures;
  expect([figures.length, title, plot.yAxis.label]).toEqual([1, 'least · <i>', 'pods']);
  expect(plot.yAxis.ticks.map(({ label }) => label)).toEqual(['0', '1', '2']);
  const [, one, two] = plot.yAxis.ticks.map(({ at }) => at);
  expect(plot.lines.map(({ points }) => points.map(({ y }) => y))).toEqual([
    [two, two, one, one],
    [two, two],
  ]);
});

test('a study has one curve for each value, through the medians of its seeds', () => {
  const run = (size, last) => ({ values: { size }, curves: [curve(0, last)] });
  const runs = [run(1, 1), run(1, 2), run(1, 9), run(2, 4)];
  const study = { runs, measurements: [{ name: 'evicted', unit: '', of: 'pods', from: 'a', to: 'b' }] };
  const [{ series }] = studyCurveFigures([study], ['size']);
  expect(series.map(({ label, points }) => `${label}: ${points.at(-1)}`)).toEqual(['size=1: 10,2', 'size=2: 10,4']);
});
