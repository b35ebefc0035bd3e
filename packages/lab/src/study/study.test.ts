import { expect, test } from 'vitest';
import { measurementsOf, outcomeOf } from './study.ts';

test('times are in seconds, a rate of errors is in percent, and a count has no unit', () => {
  const expectations = ['time', 'errorRate', 'count'].map((measure) => ({ name: measure, measure }));
  expect(measurementsOf({ expect: expectations }).map(({ unit }) => unit)).toEqual(['s', '%', '']);
});

test('an outcome has only the fields of which its run has something', () => {
  const figures = [{ period: null, text: '1', bound: null, verdict: 'measured' }];
  const one = { observed: 1, wanted: '', held: true };
  const passed = { held: true, verdict: 'passed', steps: [], faults: [] };
  const plain = { verdict: 'passed', faults: [], measured: [1], figures, absences: [null], parts: [null], facts: [] };
  expect(outcomeOf({ ...passed, expectations: [one] })).toStrictEqual(plain);
  const more = { assumptions: ['All pods start at once.'], endedAt: 'apply', trace: 'abc' };
  const outcome = outcomeOf({
    ...passed,
    expectations: [{ ...one, curve: 'c', workloads: ['w'] }],
    ...more,
  });
  expect(outcome).toStrictEqual({ ...plain, ...more, curves: ['c'], workloads: [['w']] });
});

const holds = { id: 'holds', problems: [] };
const met = { name: 'start', held: true };
const missed = { name: 'exit', measure: 'time', held: false, observedMs: 9_000, wanted: 'at most 5s' };

test.each([
  [
    'a violated invariant, before all else',
    {
      invariants: [holds, { id: 'one-leader', problems: ['two lead'] }],
      steps: [{ what: 'until x', problem: 'late' }],
    },
    'one-leader is violated: two lead',
  ],
  ['a missed bound', { expectations: [met, missed] }, 'exit: 9s (at most 5s)'],
  [
    'that, and why a step gave up',
    {
      expectations: [missed],
      steps: [{ ignoredProblem: 'other' }, { obstacles: [], ignoredProblem: 'a pod is pending' }],
    },
    'exit: 9s (at most 5s)\na pod is pending',
  ],
  [
    'a violation that did not occur',
    { invariants: [{ ...holds, isViolationExpected: true }] },
    'the violation that the experiment expects did not occur',
  ],
])('the problem of a run is %s', (_, result, problem) => {
  expect(
    outcomeOf({ held: false, invariants: [holds], steps: [], faults: [], expectations: [met], ...result }).problem,
  ).toBe(problem);
});
