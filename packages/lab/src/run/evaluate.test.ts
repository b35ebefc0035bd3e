import { expect, test } from 'vitest';
import type { Expectation } from '../experiments/experiment.ts';
import { evaluateRun, type Observations, runVerdict } from './evaluate.ts';
import { figureOf } from './figure.ts';

const expected: Expectation = {
  name: 'a time',
  from: 'killed',
  to: 'back',
  measure: 'time',
  atMost: { upstream: 10_000, fast: 100 },
  upstream: 'ten seconds',
  source: 'https://example.com/',
};
const moments = new Map([
  ['killed', 1000],
  ['back', 1500],
]);
const well: Observations = { longestPauseMs: () => 40, invariants: [] };
const judged = (
  change: Partial<Expectation> = {},
  profile: 'upstream' | 'fast' = 'upstream',
  seen: Partial<Observations> = {},
) => evaluateRun({ expect: [{ ...expected, ...change }] }, profile, moments, { ...well, ...seen });

test('a duration is checked against the bounds of the profile', () => {
  expect(judged()).toMatchObject({
    held: true,
    expectations: [{ observedMs: 500, wanted: 'at most 10s', held: true }],
  });
  expect(judged({}, 'fast')).toMatchObject({ held: false, expectations: [{ wanted: 'at most 100ms', held: false }] });
  expect(judged({ measure: 'writeGap' }, 'fast')).toMatchObject({ held: true, expectations: [{ observedMs: 40 }] });
  expect(judged({ atLeast: 600 }).held).toBe(false);
});

test('an expectation fails if one of its steps never completed', () => {
  const [first] = judged({ to: 'never' }).expectations;
  expect(first).toMatchObject({ held: false });
  expect(first).not.toHaveProperty('observedMs');
});

const requests = [
  { atMs: 999 },
  { atMs: 1100 },
  ...[30, 10, 20, 40].map((tookMs) => ({ atMs: 1200, tookMs })),
  { atMs: 1501, tookMs: 900 },
];
const exposition = (started, ok, refused) => `# TYPE calls_total counter
process_start_time_seconds ${started}
calls_total{code="200",verb="GET"} ${ok}
calls_total{code="429",verb="GET"} ${refused}
calls_total_other 1000`;
const scrapes = { killed: exposition(1, 10, 1), back: exposition(1, 30, 5) };

test.each([
  [{ measure: 'latency', atMost: 39 }, {}, '40ms', false],
  [{ measure: 'latency', percentile: 50, atMost: 20 }, {}, '20ms', true],
  [{ measure: 'errorRate', atMost: 20 }, {}, '20%', true],
  [{ measure: 'errorRate', atMost: 0 }, {}, '20%', false],
  [{ measure: 'errorRate', of: 'idle', atMost: 0 }, {}, 'there was no request', false],
  [{ measure: 'value', metric: 'calls_total', atMost: 34 }, {}, '35', false],
  [{ measure: 'increase', metric: 'calls_total{code="429"}', atMost: 4 }, {}, '4', true],
  [{ measure: 'increase', metric: 'calls_total{code="500"}', atMost: 0 }, {}, '0', true],
  [{ measure: 'increase', metric: 'calls_total' }, { back: exposition(2, 12, 0) }, '12', true],
  [{ measure: 'increase', metric: 'cals_total' }, {}, 'apiserver has no metric cals_total', false],
  [{ measure: 'increase', metric: 'calls_total' }, { killed: new Error('no answer') }, 'no answer', false],
  [{ from: 'back', to: 'killed' }, {}, '"killed" came before "back"', false],
])('%j observes what happened between its steps', (change, changedScrapes, observed, held) => {
  const [result] = judged(change, 'upstream', {
    requests: (step) => (step === undefined ? requests : []),
    scrape: (_, step) => ({ ...scrapes, ...changedScrapes })[step],
  }).expectations;
  expect([figureOf(result).text, result.held]).toEqual([observed, held]);
});

test.each([
  [1990, '0%'],
  [2010, 'there was no request'],
])('a period without requests is judged by those of its first second: one at %d ms gives %s', (atMs, observed) => {
  const [result] = judged({ measure: 'errorRate' }, 'upstream', { requests: () => [{ atMs, tookMs: 5 }] }).expectations;
  expect(figureOf(result).text).toBe(observed);
});

test('a broken invariant fails a run whose times were right', () => {
  expect(judged({}, 'upstream', { invariants: [{ what: 'no loss', problems: ['a loss'] }] }).held).toBe(false);
});

const late = { held: false, observedMs: 900 };

test.each([
  ['nothing', { held: true }, 'passed', 'passed'],
  ['a time', { expectations: [late] }, 'failed', 'inconclusive'],
  ['a step', { expectations: [late], steps: [{ problem: 'invalid' }] }, 'failed', 'failed'],
  ['an invariant', { expectations: [late], invariants: [{ problems: ['a loss'] }] }, 'failed', 'failed'],
  ['an error rate', { expectations: [{ held: false, observed: 20 }] }, 'failed', 'failed'],
  ['a measurement', { expectations: [{ held: false, problem: 'came before' }] }, 'failed', 'failed'],
])('a run that misses %s', (_, missed, calm, overloaded) => {
  const run = { held: false, steps: [], expectations: [], invariants: [], ...missed };
  const hosts = [undefined, { overloaded: false }, { overloaded: true }];
  expect(hosts.map((host) => runVerdict(run, host))).toEqual([calm, calm, overloaded]);
});

test('without a bound it is a measurement, which holds even if its value never comes', () => {
  const { atMost: _, ...measurement } = expected;
  const measured = (to: string) => evaluateRun({ expect: [{ ...measurement, to }] }, 'upstream', moments, well);
  expect(measured('back')).toMatchObject({ held: true, expectations: [{ observedMs: 500, wanted: '' }] });
  expect(measured('never').held).toBe(true);
  expect(measured('never').expectations.map((each) => figureOf(each).text)).toEqual(['not reached']);
});

test('a later step whose condition was true before has taken no time', () => {
  const afterMs = new Map([['killed', 1500]]);
  const { expectations } = judged({ from: 'back', to: 'killed' }, 'upstream', { afterMs });
  expect(expectations).toMatchObject([{ observedMs: 0, held: true }]);
});

test('requests are measured up to a step whose condition had held all along', () => {
  const afterMs = new Map([['killed', 4000]]);
  const requests = () => [{ atMs: 1200 }, { atMs: 1600, tookMs: 1 }, { atMs: 3900 }];
  const { expectations } = judged({ measure: 'errorRate', from: 'back', to: 'killed' }, 'upstream', {
    afterMs,
    requests,
  });
  expect(expectations).toMatchObject([{ observed: 50 }]);
});
