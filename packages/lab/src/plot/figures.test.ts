import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { PLOT_WIDTH } from './dot-plot.ts';
import { figuresOf } from './figures.ts';
import { partBarsOf } from './part-bars.ts';
import { parameterScale, valueScale } from './scales.ts';

test.each([
  [['20s', '5s', '10s', '25s'], 'linear', ['5s', '10s', '20s', '25s'], [0, 0.25, 0.75, 1]],
  [['1s', '10s', '1m40s'], 'logarithmic', ['1s', '10s', '1m40s'], [0, 0.5, 1]],
  [[0, 50, 100], 'linear', ['0', '50', '100'], [0, 0.5, 1]],
  [['b', 'a', 'b', '5s'], 'even', ['b', 'a', '5s'], [0, 0.5, 1]],
  [['1s', '8s', '8.2s'], 'linear', ['1s', '8s', '8.2s'], [0, 0.97, 1]],
  [['1s', '8s', '8.1s'], 'even', ['1s', '8s', '8.1s'], [0, 0.5, 1]],
  [['60s', '1m'], 'even', ['1m'], [0.5]],
])('the values %j get a %s axis', (values, kind, labels, positions) => {
  const scale = parameterScale(values, false);
  expect(scale.kind).toBe(kind);
  expect(scale.ticks).toEqual(labels.map((label, index) => ({ label, at: expect.closeTo(positions[index]) })));
});

test.each([
  [[6.6, 41.6], '0 10 20 30 40 50'],
  [[0.031], '0 0.01 0.02 0.03 0.04'],
  [[0, 0], '0 1'],
  [[-3, 4], '-4 -2 0 2 4'],
  [[3500], '0 1,000 2,000 3,000 4,000'],
])('the measured values %j get the ticks %s', (values, labels) => {
  expect(valueScale(values).ticks.map(({ label }) => label)).toEqual(labels.split(' '));
});

test('each run is a dot of its own, also one whose value never came and one that crashed', () => {
  const runs = [
    studyRun({ x: '5s' }, 10),
    studyRun({ x: '5s' }, 10),
    studyRun({ x: '6s' }, 20),
    studyRun({ x: '7s' }, null),
    studyRun({ x: '7s' }, null),
    studyRun({ x: '8s' }, 30, { facts: ['a write hung'] }),
    studyRun({ x: '8s' }, null, { verdict: 'crashed' }),
  ];
  const { figures } = figuresOf([studyOf(runs)], ['x']);
  expect(figures.map(({ title }) => title)).toEqual(['exit', 'a write hung', 'runs that did not pass']);
  for (const { plot } of figures) {
    expect(new Set(plot.dots.map(({ x, y }) => `${x} ${y}`)).size).toBe(runs.length);
    expect(plot.dots.filter(({ x, y }) => !(x > 0 && x < PLOT_WIDTH && y > 0 && y <= plot.frame.bottom))).toEqual([]);
  }
  const [{ plot, heatMap }] = figures;
  expect(plot).toMatchObject({
    xLabel: 'x',
    yAxis: { label: 'seconds' },
    lanes: [{ label: 'never' }, { label: 'crashed' }],
  });
  // The line does not cross the value at which nothing came.
  expect(plot.lines.map(({ points }) => points.length)).toEqual([2]);
  expect(heatMap).toBeUndefined();
});

test('two parameters give a series for each value of the second, and a heat map', () => {
  const runs = [studyRun({ x: 2, y: 'a' }, 20), studyRun({ x: 2, y: 'b' }, null), studyRun({ x: 1, y: 'a' }, 5)];
  const { series, figures } = figuresOf([studyOf(runs)], ['x', 'y']);
  expect(series.map(({ label }) => label)).toEqual(['y=a', 'y=b']);
  expect(figures[0].heatMap).toMatchObject({
    columns: ['1', '2'],
    rows: [
      {
        label: 'a',
        cells: [
          { text: '5s', heat: 0.25 },
          { text: '20s', heat: 1 },
        ],
      },
      { label: 'b', cells: [undefined, { text: 'never' }] },
    ],
  });
});

test('two studies share their axes', () => {
  const both = [studyOf([studyRun({ x: '60s' }, 10)]), studyOf([studyRun({ x: '1m' }, 40)])];
  const { series, figures } = figuresOf(both, ['x']);
  expect(series.map(({ label }) => label)).toEqual(['A (Wherry, simulated)', 'B (Wherry, simulated)']);
  const [ofB, ofA] = figures[0].plot.dots;
  expect([ofA.series, ofB.series, ofA.x - ofB.x, ofA.y > ofB.y]).toEqual([0, 1, 0, true]);
});

test('no line joins seeds, and each kind of missing value has its lane', () => {
  const missing = (kind) => studyRun({}, null, { absences: [{ kind, ms: 1 }] });
  const runs = [1, 2, 3].map((seed) => studyRun({}, seed, { seed }));
  const study = studyOf([...runs, ...['not-within', 'not-reached', 'not-measurable'].map(missing)]);
  const { lines, lanes } = figuresOf([study], []).figures[0].plot;
  expect([lines, lanes.map(({ label }) => label)]).toEqual([[], ['timed out', 'not shown', 'not reached']]);
});

test('a bar has the mean parts of its runs, and every bar has the same reasons', () => {
  const run = (x, parts) => studyRun({ x }, 1, { parts: [parts] });
  const study = studyOf([
    run(1, [{ ms: 10, reason: 'a' }]),
    run(1, [{ ms: 30, reason: 'a' }, { ms: 4 }]),
    run(2, [{ ms: 5 }]),
    run(3, null),
  ]);
  expect(partBarsOf(study, 0)).toEqual({
    reasons: [{ reason: 'a' }, {}],
    bars: [
      { label: 'x=1', partsMs: [20, 2], totalMs: 22 },
      { label: 'x=2', partsMs: [0, 5], totalMs: 5 },
    ],
  });
});
