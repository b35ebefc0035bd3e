import { seededRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { compareStudies, conclusionsOf, describeAgreement } from './compare-studies.ts';
import { outcomeOf } from './study.ts';

const times = (count, run) => Array.from({ length: count }, () => run);

test.each([
  [[10, 10.2, 10.4], [10.3, 10.5, 10.4], 'agree'],
  [[10, 10.2, 10.4, 10.1, 10.3], [13, 13.5, 14, 13.2], 'disagree'],
  [[13, 13.5, 14, 13.2], [10, 10.2, 10.4, 10.1, 10.3], 'disagree'],
  [[10, 10, 10], [20, 20, 20], 'unclear'],
  [[0.1, 0.1, 0.1], [0.4, 0.4], 'agree'],
  [[100, 100, 100], [111, 111, 111], 'agree'],
  [[1, 1, 1], [1.5, 1.5, 1.5], 'agree'],
  [times(6, 10), times(6, null), 'disagree'],
  [[2, 2.1], [14, 17], 'unclear'],
  [times(6, 5), [...times(5, 300), 5], 'disagree'],
  [times(6, null), times(6, null), 'agree'],
  [times(6, null), times(6, 10), 'disagree'],
  [[null, null], [10], 'unclear'],
  [[10, 10, null], [10, 10, 10], 'unclear'],
  [[...times(5, 10), null], [...times(5, 20), null], 'disagree'],
])('the times %j and %j: %s', (first, second, agreement) => {
  const [a, b] = [first, second].map((times) => studyOf(times.map((time) => studyRun({ x: 1 }, time))));
  expect(compareStudies(a, b).rows.find(({ what }) => what === 'exit').agreement).toBe(agreement);
});

test('runs are matched by their values, however those are spelt, and the rest is named', () => {
  const facts = ['scheduler exited'];
  const a = studyOf([...times(8, studyRun({ x: '60s', y: 1 }, 5, { facts })), studyRun({ x: '2m', y: 1 }, 5)], {
    varied: ['x'],
  });
  const b = studyOf(times(8, studyRun({ x: '1m', y: 2 }, 5)), { varied: [] });
  const comparison = compareStudies(a, b);
  expect(comparison.differingValues).toEqual([{ y: 1 }, { y: 2 }]);
  expect(conclusionsOf(comparison)).toEqual([
    'The studies disagree in 1 of 3 comparisons:',
    '  x=60s: scheduler exited: 8/8 in A, 0/8 in B',
    'Only A has: x=2m',
  ]);
});

test('studies without common values, and crashed runs, agree in nothing', () => {
  const a = studyOf([studyRun({ x: 1 }, 5)]);
  const conclusion = (run) => conclusionsOf(compareStudies(a, studyOf([run])))[0];
  expect(conclusion(studyRun({ x: 2 }, 5))).toContain('no combination of values in common');
  expect(conclusion(studyRun({ x: 1 }, null, { verdict: 'crashed' }))).toContain('too few runs to say');
});

test('a value that a search did not try is compared with its neighbours there', () => {
  const tried = ['5s', '10s', '20s'].flatMap((x) => times(3, studyRun({ x }, null, { found: x !== '5s' })));
  const search = studyOf(tried, { sought: { kind: 'fact', name: 'it' } });
  const check = studyOf(['8s', '15s', '1m'].flatMap((x) => times(6, studyRun({ x }, null))));
  expect(compareStudies(search, check).rows).toEqual([
    { values: { x: '8s' }, what: 'it', seen: ['3/6 at 5s and 10s', '0/6'], agreement: 'unclear' },
    { values: { x: '15s' }, what: 'it', seen: ['6/6 at 10s and 20s', '0/6'], agreement: 'disagree' },
  ]);
  expect(compareStudies(check, search).rows[1].seen).toEqual(['0/6', '6/6 at 10s and 20s']);
});

test('a value between two at which a search never found it is expected to lack it', () => {
  const tried = ['5s', '10s'].flatMap((x) => times(3, studyRun({ x }, null, { found: false })));
  const sought = { kind: 'failure' };
  const search = studyOf(tried, { sought });
  const check = (more) => studyOf(times(6, studyRun({ x: '8s' }, null, { found: false })), more);
  expect(compareStudies(search, check({ sought })).rows).toMatchObject([
    { seen: ['0/6 at 5s and 10s', '0/6'], agreement: 'agree' },
  ]);
  expect(compareStudies(search, check()).rows, 'unless the other study did not look for it').toEqual([]);
});

test.each([
  [{ kind: 'step', name: 'up' }, [['2/3', '0/3']]],
  [{ kind: 'failure' }, []],
])('what two searches found is compared if the second also looks for the step: %j', (sought, seen) => {
  const runs = (count) =>
    [0, 1, 2].map((at) => studyRun({ x: 1 }, 5, { found: at < count, verdict: at < count ? 'failed' : 'passed' }));
  const { rows } = compareStudies(
    studyOf(runs(2), { sought: { kind: 'step', name: 'up' } }),
    studyOf(runs(0), { sought }),
  );
  expect(rows.map((row) => row.seen)).toEqual([['1/3', '3/3'], ['5s', '5s'], ...seen]);
});

test('a parameter with one value in both studies does not differ', () => {
  const study = studyOf([studyRun({ x: 1, y: '60s' }, 5)], { varied: ['x'] });
  expect(compareStudies(study, studyOf([studyRun({ x: 1, y: '1m' }, 5)], { varied: ['x'] })).differingValues).toEqual([
    {},
    {},
  ]);
});

test('an unclear row is shown as one with too few runs', () => {
  expect(['agree', 'unclear'].map(describeAgreement)).toEqual(['agree', 'too few runs']);
});

test('one value is taken to vary as those of the other study do', () => {
  const [a, b] = [[10], [10, 11, 12, 13, 14, 15]].map((values) =>
    studyOf(values.map((time) => studyRun({ x: 1 }, time))),
  );
  const [more] = compareStudies(a, b).rows.find(({ what }) => what === 'exit').moreRuns;
  expect(more).toBeGreaterThan(10);
});

test('a comparison says that a host was overloaded', () => {
  const busy = outcomeOf({
    held: true,
    steps: [],
    faults: [],
    expectations: [{ observedMs: 9000, held: true }],
    host: { overloaded: true },
  });
  const comparison = compareStudies(studyOf([studyRun({ x: 1 }, 5)]), studyOf([studyRun({ x: 1 }, 9, busy)]));
  expect(conclusionsOf(comparison).at(-1)).toContain('B: The host was overloaded in 1 of 1 runs');
});

test('it says how many more seeds would tell, and asks the simulation first', () => {
  const simulated = studyOf(times(2, studyRun({ x: 1 }, 5, { facts: ['it'] })));
  const real = studyOf(times(2, studyRun({ x: 1 }, 5)), { simulated: false });
  const lines = conclusionsOf(compareStudies(simulated, real));
  expect(lines).toContain('  x=1: it: 2/2 in A, 0/2 in B; about 5 more seeds in A and 5 more seeds in B would tell');
  expect(lines).toContain('  x=1: exit: 5s in A, 5s in B; about 1 more seed in A would tell');
});

test('runs that did not reach a step say nothing of its time, nor of a fact', () => {
  const early = studyRun({ x: 1 }, null, { absences: [{ kind: 'not-reached' }], endedAt: 'apply Pod a' });
  const late = studyRun({ x: 1 }, 5, { facts: ['it'] });
  const { rows } = compareStudies(studyOf(times(9, early)), studyOf(times(9, late)));
  expect(rows.slice(1).map(({ seen, agreement }) => [seen[0], agreement])).toEqual([
    ['not reached 9/9', 'unclear'],
    ['not known', 'unclear'],
  ]);
});

test('a comparison says that its studies are of two experiments', () => {
  const runs = [studyRun({ x: 1 }, 5)];
  const { warnings } = compareStudies(studyOf(runs), studyOf(runs, { experiment: 'b', file: 'title: Another' }));
  expect(warnings).toEqual([expect.stringContaining('two experiments, "a" and "b"')]);
});

test('a warning of load names its study', () => {
  const quiet = studyOf([studyRun({ x: 1 }, 5)]);
  const busy = studyOf([studyRun({ x: 1 }, 5, { isOverloaded: true })]);
  expect(compareStudies(quiet, busy).warnings).toEqual([
    expect.stringMatching(/^B: The host was overloaded in 1 of 1/),
  ]);
  expect(compareStudies(busy, quiet).warnings).toEqual([expect.stringMatching(/^A: /)]);
});

test('of the comparisons with too few runs, that which needs the most seeds is named first', () => {
  const [a, b] = [
    [10, 13],
    [11, 14],
  ].map((times) => studyOf(times.map((time) => studyRun({ x: 1 }, time))));
  const [first, second] = conclusionsOf(compareStudies(a, b)).filter((line) => line.startsWith('  '));
  expect([first, second]).toEqual([expect.stringContaining(': exit: '), expect.stringContaining(': passed: ')]);
});

test.each([[{ name: 'exit', unit: '%' }], [{ name: 'other', unit: 's' }]])(
  'a time named "exit" is not compared with %j',
  (measurement) => {
    const runs = [studyRun({ x: 1 }, 5)];
    const { rows, unmatchedMeasurements } = compareStudies(
      studyOf(runs),
      studyOf(runs, { measurements: [measurement] }),
    );
    expect(rows.map(({ what }) => what)).toEqual(['passed']);
    expect(unmatchedMeasurements.map(({ length }) => length)).toEqual([1, 1]);
  },
);

const PAIRS = 200;
const chances = {
  'an even spread': (random) => 60 * random.next(),
  'one of two values': (random) => (random.next() < 0.5 ? 10 : 20),
  'a rare long one': (random) => (random.next() < 0.2 ? 300 : 5),
  'one that often does not come': (random) => (random.next() < 0.5 ? null : 10 + 10 * random.next()),
};

test.each([
  [3, 3],
  [6, 6],
  [20, 3],
  [20, 20],
])('equal studies of %d and %d seeds disagree in at most one of twenty comparisons', (seedsOfA, seedsOfB) => {
  const random = seededRandom(1);
  const draws = Object.values(chances).flatMap((draw) => [draw, draw]);
  const measurements = draws.map((_, index) => ({ name: `time ${index}`, unit: 's' }));
  const facts = Array.from({ length: 20 }, (_, index) => `fact ${index}`);
  const run = () =>
    studyRun({}, 0, { measured: draws.map((draw) => draw(random)), facts: facts.filter(() => random.next() < 0.5) });
  const study = (seeds) => studyOf(Array.from({ length: seeds }, run), { measurements });
  const comparisons = Array.from({ length: PAIRS }, () => compareStudies(study(seedsOfA), study(seedsOfB)));
  const disagreeing = comparisons.filter(({ rows }) => rows.some(({ agreement }) => agreement === 'disagree'));
  expect(disagreeing.length).toBeLessThanOrEqual(PAIRS / 20);
});
