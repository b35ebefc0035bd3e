import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { studyRun } from '../testing/studies.ts';
import { nextRound, planStudy, rejectRanges, sortRuns } from './plan-study.ts';
import { parseSettings, settingText, withCpuMarks } from './settings.ts';
import { stepTimes } from './step-times.ts';

const plan = (flags: readonly string[], more = {}) =>
  planStudy({ settings: parseSettings(flags), firstSeed: 1, seedCount: undefined, isSearch: false, ...more });
const numbers = (count: number) => Array.from({ length: count }, (_, index) => index).join();

test('lists multiply, and each combination has the same seeds', () => {
  expect(plan(['a=1,2', 'b=x', 'c=5s,9s'], { firstSeed: 7, seedCount: 2 })).toMatchObject({
    varied: ['a', 'c'],
    seeds: [7, 8],
    combinations: [
      { a: '1', b: 'x', c: '5s' },
      { a: '1', b: 'x', c: '9s' },
      { a: '2', b: 'x', c: '5s' },
      { a: '2', b: 'x', c: '9s' },
    ],
  });
});

test.each([
  ['memory=256Mi..2Gi', '256Mi 800Mi 1200Mi 1600Mi 2048Mi'],
  ['share=100m..2', '100m 600m 1000m 1600m 2000m'],
  ['limit=10m..90m', '10m 30m 50m 70m 90m'],
  ['share=10m..100m', '10m 30m 60m 80m 100m'],
  ['outage=1h..81h', '1h 20h 40h 60h 81h'],
  ['outage=1s..2m1s', '1s 30s 1m 1m30s 2m1s'],
  ['nodes=1..2', '1 2'],
  ['outage=10m..90m', '10m 30m 50m 1h10m 1h30m'],
])('a search of %s begins with %s', (flag, values) => {
  const settings = withCpuMarks(parseSettings([flag]), "limits: { cpu: '{{limit}}' }");
  const { combinations } = plan([], { settings, isSearch: true });
  expect(combinations.flatMap(Object.values).join(' ')).toBe(values);
});

test.each(['a,b', 'a=b', '', 'a\\,b', 'a\\', 'a\nb'])('the value %j can be given', (value) => {
  expect(parseSettings([settingText('x', value)])).toEqual([{ name: 'x', values: [value] }]);
});

test.each([
  [['a'], {}, '--set is "a", must be name=value'],
  [['a=1', 'a=2'], {}, '--set names "a" twice'],
  [['a=60s,1m'], {}, '--set has a value of "a" twice'],
  [[`a=${numbers(40)}`, `b=${numbers(26)}`], {}, '1040 combinations of values, and the limit is 1000'],
  [['a=1,2'], { seedCount: 5001 }, 'This study has 10002 runs, and the limit is 10000'],
  [['a=1..9'], { isSearch: true, seedCount: 401 }, 'This study may need 10025 runs'],
  [['a=1..9'], { isSearch: true, seedCount: 1 }, '--find claims nothing from one seed'],
  [['a=9s..1s'], { isSearch: true }, 'must go from a lower value to a higher one'],
  [['a=5..5'], { isSearch: true }, 'must go from a lower value to a higher one'],
  [['a=1'], { isSearch: true }, '--find needs a range'],
  [['a=1,x'], { isSearch: true }, '--find needs a range'],
  [['a=1..9', 'b=1..9'], { isSearch: true }, '--find searches one range'],
  [['a=1s .. 30s'], { isSearch: true }, 'and got "a=1s .. 30s"'],
  [['\u001b[2J'], {}, '--set is "\\u001b[2J"'],
  [['a=1s..9'], { isSearch: true }, '--find needs a range'],
  [['a=100ms...5s'], { isSearch: true }, 'Join the ends with ".."'],
  [['a=x,y'], { isSearch: true }, '--find needs a range'],
])('the settings %j with %j are refused', (flags, more, problem) => {
  expect(() => plan(flags, more)).toThrow(problem);
});

test.each([
  [[`a=${numbers(40)}`, `b=${numbers(25)}`], { seedCount: 10 }],
  [['a=1..9'], { isSearch: true, seedCount: 2 }],
])('the settings %j with %j are just within the limits', (flags, more) => {
  expect(plan(flags, more).seeds).toHaveLength(more.seedCount);
});

test('the next round of a search of CPU halves in thousandths', () => {
  const settings = withCpuMarks(parseSettings(['limit=10m..90m']), "cpu: '{{limit}}'");
  const runs = ['10m', '90m'].flatMap((limit) => [1, 2].map(() => studyRun({ limit }, 1, { found: limit === '90m' })));
  expect(nextRound(plan([], { settings, isSearch: true }), runs)).toEqual([{ limit: '60m' }]);
});

test('a range needs --find only where the default is an amount', () => {
  const check = (value) => () => rejectRanges(parseSettings(['a=1..5']), () => ({ parameters: { a: value } }));
  expect(check(3)).toThrow('The range a=1..5 needs --find');
  expect(check('text')).not.toThrow();
});

test('runs are sorted as their values were listed, along a range by size, and then by seed', () => {
  const runs = [
    studyRun({ a: '1m', b: 'x' }, 1),
    studyRun({ a: '9s', b: 'x' }, 2, { seed: 2 }),
    studyRun({ a: '9s', b: 'x' }, 3),
    studyRun({ a: '1m', b: 'y' }, 4),
  ];
  const order = (flags, more?) => sortRuns(plan(flags, more), runs).flatMap(({ measured }) => measured);
  expect(order(['a=1m,9s', 'b=y,x'])).toEqual([4, 1, 3, 2]);
  expect(order(['b=y,x', 'a=1s..2m'], { isSearch: true })).toEqual([4, 3, 2, 1]);
});

test('steps take at least their waits, and at most their time limits', () => {
  const until = { until: { writes: 'stopped' }, within: { upstream: '60s', fast: '5s' } };
  const steps = [{ wait: ['1s', '3s'] }, { parallel: [until, { assert: { writes: 'stopped' }, for: '2s' }] }];
  const experiment = readExperiment('a', JSON.stringify({ title: 'a', steps }));
  expect(stepTimes(experiment.steps, 'fast')).toEqual({ leastMs: 3000, mostMs: 8000 });
});
