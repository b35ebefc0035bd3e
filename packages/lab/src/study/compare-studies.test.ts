import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { compareStudies, conclusionsOf } from './compare-studies.ts';
import { outcomeOf } from './study.ts';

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

test('a value that a search did not try is compared with its neighbours there', () => {
  const tried = ['5s', '10s', '20s'].map((x) => studyRun({ x }, null, { found: x !== '5s' }));
  const search = studyOf(tried, { sought: { kind: 'fact', name: 'it' } });
  const check = studyOf(['8s', '15s', '1m'].map((x) => studyRun({ x }, null)));
  expect(compareStudies(search, check).rows).toEqual([
    { values: { x: '8s' }, what: 'it', seen: ['1/2 at 5s and 10s', '0/1'], agreement: 'unclear' },
    { values: { x: '15s' }, what: 'it', seen: ['2/2 at 10s and 20s', '0/1'], agreement: 'disagree' },
  ]);
  expect(compareStudies(check, search).rows[1].seen).toEqual(['0/1', '2/2 at 10s and 20s']);
});

test('a comparison says that a host was overloaded', () => {
  const busy = outcomeOf({ held: true, expectations: [{ observedMs: 9000 }], host: { overloaded: true } });
  const comparison = compareStudies(studyOf([studyRun({ x: 1 }, 5)]), studyOf([studyRun({ x: 1 }, 9, busy)]));
  expect(conclusionsOf(comparison).at(-1)).toContain('B: The host was overloaded in 1 of 1 runs');
});
