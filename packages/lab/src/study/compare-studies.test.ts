import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { compareStudies, conclusionsOf } from './compare-studies.ts';

test.each([
  [[10, 11], [11.5, 12], 'agree'],
  [[10, 11], [13, 14], 'disagree'],
  [[13, 14], [10, 11], 'disagree'],
  [[0.1], [0.4], 'agree'],
  [[null, null], [null], 'agree'],
  [[null, null], [10], 'disagree'],
  [[10, null], [10, 10], 'unclear'],
  [[10, null], [20, null], 'disagree'],
])('the times %j and %j: %s', (first, second, agreement) => {
  const [a, b] = [first, second].map((times) => studyOf(times.map((time) => studyRun({ x: 1 }, time))));
  expect(compareStudies(a, b).rows.find(({ what }) => what === 'exit').agreement).toBe(agreement);
});

test('runs are matched by their values, however those are spelt, and the rest is named', () => {
  const facts = ['scheduler exited'];
  const a = studyOf([studyRun({ x: '60s', y: 1 }, 5, { facts }), studyRun({ x: '2m', y: 1 }, 5)], { varied: ['x'] });
  const b = studyOf([studyRun({ x: '1m', y: 2 }, 5)], { varied: [] });
  const comparison = compareStudies(a, b);
  expect(comparison.differingValues).toEqual([{ y: 1 }, { y: 2 }]);
  expect(conclusionsOf(comparison)).toEqual([
    'The studies disagree in 1 of 3 comparisons:',
    '  x=60s: scheduler exited: 1/1 in A, 0/1 in B',
    'Only A has: x=2m',
  ]);
});

test('studies without common values, and crashed runs, agree in nothing', () => {
  const a = studyOf([studyRun({ x: 1 }, 5)]);
  const conclusion = (run) => conclusionsOf(compareStudies(a, studyOf([run])))[0];
  expect(conclusion(studyRun({ x: 2 }, 5))).toContain('no combination of values in common');
  expect(conclusion(studyRun({ x: 1 }, null, { verdict: 'crashed' }))).toContain('agree in 0 of 2 comparisons');
});
