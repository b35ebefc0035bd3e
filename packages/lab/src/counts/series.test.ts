import { expect, test } from 'vitest';
import { counterOf, countSeries } from './count.ts';
import { between, CURVE_POINTS_MAX, curveOf, extremeOf, timeAtOrBelowMs } from './series.ts';

const pod = (metadata, ready = 'True') => ({
  metadata: { namespace: 'default', labels: { app: 'web' }, ...metadata },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: ready }] },
});
const terminating = pod({ deletionTimestamp: '2026-01-01T00:00:00Z' });

test.each([
  [{}, pod({ namespace: 'other' }), false],
  [{ namespace: '*' }, pod({ namespace: 'other' }), true],
  [{ namespace: '*' }, pod({ namespace: 'lab' }), false],
  [{}, pod({ namespace: undefined }), true],
  [{ selector: 'app!=web' }, pod({}), false],
  [{ ready: true }, terminating, false],
  [{ ready: false }, pod({}, 'Unknown'), true],
  [{ terminating: true }, pod({}), false],
  [{ contains: { status: { phase: 'Pending' } } }, pod({}), false],
])('the count %j of %j is %s', (query, object, counts) => {
  expect(counterOf({ resource: 'pods', ...query }, 'lab')(object)).toBe(counts);
});

test('a list that replaces an object in one moment makes no dip', () => {
  const changes = [
    { atMs: 10, before: undefined, after: pod({}) },
    { atMs: 20, before: pod({}), after: undefined },
    { atMs: 20, before: undefined, after: pod({}) },
  ];
  const series = countSeries(changes, () => true);
  expect(extremeOf(between(series, 15, 30), 'least')).toBe(1);
});

test('a period begins with the value before it, and time without a value is not at or below anything', () => {
  const values = [3, 0, null, 1, 9];
  const series = values.map((value, index) => [1000 * index, value]);
  const period = between(series, 500, 3500);
  expect([extremeOf(period, 'least'), extremeOf(period, 'most')]).toEqual([0, 3]);
  expect([timeAtOrBelowMs(period, 0), timeAtOrBelowMs(period, 1)]).toEqual([1000, 1500]);
  expect(curveOf('pods', 'a', period).points.join(' ')).toBe('0,3 0.5,0 1.5, 2.5,1 3,1');
});

test('a long curve is thinned, and keeps its ends and its peaks', () => {
  const series = Array.from({ length: 20_000 }, (_, at) => [at, { 777: 99, 12345: -5 }[at] ?? at % 2]);
  const { points } = curveOf('pods', 'a', series);
  expect(points.length).toBeLessThanOrEqual(CURVE_POINTS_MAX);
  expect(points.map(String)).toEqual(expect.arrayContaining(['0,0', '0.777,99', '12.345,-5', '19.999,1']));
});
