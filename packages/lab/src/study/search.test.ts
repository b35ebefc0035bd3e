import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { studyOf, studyRun } from '../testing/studies.ts';
import { parseAmount } from './amount.ts';
import { answersOf } from './answer.ts';
import { nextRound, planStudy } from './plan-study.ts';
import { SEARCH_VALUES_MAX } from './search.ts';
import { parseSettings } from './settings.ts';
import { isFound, parseSought } from './sought.ts';
import type { StudyRun } from './study.ts';

type Oracle = (x: number, seed: number, values: Record<string, string>) => boolean | undefined;

/** Searches along `x`, where the oracle stands for the runs. */
function search(flags: readonly string[], oracle: Oracle) {
  const plan = planStudy({ settings: parseSettings(flags), firstSeed: 1, seedCount: 3, isSearch: true });
  const runs: StudyRun[] = [];
  for (let round = plan.combinations; round.length > 0; round = nextRound(plan, runs)) {
    for (const values of round) {
      for (const seed of plan.seeds) {
        runs.push(studyRun(values, null, { seed, found: oracle(parseAmount(values.x).value, seed, values) }));
      }
    }
  }
  const study = studyOf(runs, { varied: plan.varied, sought: { kind: 'fact', name: 'it' } });
  return { study, answer: answersOf(study).join('\n'), tried: [...new Set(runs.map(({ values }) => values.x))] };
}

test.each<[string, string, Oracle, string | RegExp]>([
  [
    'a sharp edge',
    '1s..2m',
    (x) => x >= 10,
    /begins between 9.5s and 10s.\n {2}never up to 9.5s: 0 of \d+ runs\n {2}always from 10s/,
  ],
  [
    'an edge that depends on the seed',
    '1s..2m',
    (x, seed) => x >= 7 + seed,
    /never up to 7.\d+s.*at 8s: 1 of 3 runs.*at 9s: 2 of 3 runs.*always from 10s/s,
  ],
  ['an end', '1..100', (x) => x < 7, /ends between 6 and 7.\n {2}always up to 6: .*\n {2}never from 7/],
  ['a percentage', '0%..100%', (x) => x > 12, 'begins between 12% and 13%'],
  [
    'nothing',
    '1s..2m',
    () => false,
    'no point in this range at which "it" begins: it was never seen with x from 1s to 2m (0 of 15 runs)',
  ],
  ['everything', '1s..2m', () => true, 'no point in this range at which "it" begins: it was always seen'],
  [
    'chance',
    '1s..2m',
    (_, seed) => seed === 1,
    'no point in this range at which "it" begins: some runs showed it with every x',
  ],
  [
    'no certainty',
    '1s..2m',
    (x, seed) => x > 20 && seed === 1,
    /no point in this range from which "it" is always seen.*never up to 20s/s,
  ],
  [
    'a hump',
    '1s..2m',
    (x) => x > 20 && x < 70,
    'not in order, so there is no single point at which "it" begins: it was seen in 3 of 3 runs with x=1m, but in 0 of 3 runs with 1m30s',
  ],
  ['a gap', '1s..2m', (x) => x < 20 || x > 70, 'not in order'],
  [
    'a dip between the edges',
    '1s..2m',
    (x) => x > 20 && x !== 60,
    /not in order.*never up to 20s.*at 1m: 0 of 3 runs.*always from/s,
  ],
  [
    'runs that cannot tell',
    '1s..2m',
    (x, seed) => (x === 120 && seed > 1 ? undefined : x > 100),
    /never seen with x from 1s to 1m30s.*Nothing can be said of x=2m/s,
  ],
  ['no run that can tell', '1..2', () => undefined, /^Nothing can be said of x=1, 2, where fewer than 2 runs/],
])('a search for %s in %s says what it saw', (_, range, oracle, answer) => {
  const found = search([`x=${range}`], oracle);
  expect(found.answer).toMatch(answer);
  expect(found.tried.length).toBeLessThanOrEqual(SEARCH_VALUES_MAX);
});

test.each([
  ['1s..2m', ['1s', '30s', '1m', '1m30s', '2m']],
  ['1..3', ['1', '2', '3']],
  ['0.1..0.5', ['0.1', '0.2', '0.3', '0.4', '0.5']],
  ['100m..900m', ['100m', '300m', '500m', '700m', '900m']],
  ['100Mi..500Mi', ['100Mi', '200Mi', '300Mi', '400Mi', '500Mi']],
  ['5s,1s,3s', ['5s', '1s', '3s']],
])('a search in %s begins with round values', (range, values) => {
  expect(search([`x=${range}`], () => false).tried).toEqual(values);
});

test('each value of another parameter gets its own search', () => {
  const { answer } = search(['edge=3,8', 'x=1..10'], (x, _, { edge }) => x >= Number(edge));
  expect(answer).toMatch(/With edge=3: .* between 2 and 3.*With edge=8: .* between 7 and 8/s);
});

test('an interrupted search says so', () => {
  const { study } = search(['x=1..10'], (x) => x > 3);
  expect(answersOf({ ...study, isComplete: false })[0]).toContain('did not finish');
});

const experiment = readExperiment(
  'a',
  `title: a
steps: [{ wait: 1s, name: first }, { wait: 2s, name: second }, { wait: 3s, name: third }]
expect: [{ name: second, from: first, to: second, atMost: 1s }, { name: late, from: first, to: third }]`,
);
const result = {
  held: false,
  facts: { observed: ['a write hung'] },
  steps: [
    { name: 'first', what: 'wait 1s', ignoredProblem: 'no' },
    { name: 'second', what: 'wait 2s' },
  ],
  expectations: [
    { wanted: 'at most 1s', observedMs: 2000, held: false },
    { wanted: '', held: true },
  ],
};

test.each([
  ['a write hung', true],
  ['scheduler exited', false],
  ['first', true],
  ['wait 1s', true],
  ['step: second', false],
  ['second', true],
  ['third', undefined],
  ['late', true],
  ['failed', true],
])('--find %j is found in a run: %s', (text, found) => {
  expect(isFound(parseSought(text, experiment), result)).toBe(found);
});

test.each([
  ['scheduler exitted', 'did you mean "scheduler exited"?'],
  ['expectation: first', 'must be a fact, the name of a step or an expectation'],
  ['scheduler was restarted', 'Only a step can see'],
])('--find %j is refused', (text, problem) => {
  expect(() => parseSought(text, experiment)).toThrow(problem);
});

test.each([
  [undefined, false],
  ['apply Pod a', undefined],
  ['until "scheduler exited" is seen', false],
])('a run that ended at %j and lacks a fact shows its absence, or nothing: %s', (endedAt, found) => {
  const run = { ...result, facts: { observed: [] }, endedAt };
  expect(isFound({ kind: 'fact', name: 'scheduler exited' }, run)).toBe(found);
});

test.each([
  ['not-within', true],
  ['not-reached', undefined],
  ['not-measurable', undefined],
])('a measurement that is %s has failed, or cannot tell: %s', (kind, found) => {
  const run = { ...result, expectations: [{ wanted: '', absence: { kind } }] };
  expect(isFound({ kind: 'expectation', name: 'a', index: 0 }, run)).toBe(found);
});
