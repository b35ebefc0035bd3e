import { expect, test } from 'vitest';
import { NO_LOGS } from '../record/gaps.ts';
import { compareRuns } from '../report/compare.ts';
import { renderReport } from '../report/render-report.ts';
import { answerOf, answerParagraphs } from './answer.ts';
import { tellStory } from './story.ts';

const step = (what, startedMs, more = {}) => ({ what, startedMs, endedMs: startedMs + 100, ...more });
const record = (more) => ({
  title: 'A run',
  command: '',
  held: true,
  startedMs: 0,
  endedMs: 100_000,
  steps: [step('wait 1s', 90_000)],
  expectations: [],
  invariants: [],
  events: [],
  spans: [],
  effects: [],
  faults: [],
  timers: [],
  exits: [],
  outages: [],
  lanes: [],
  ...more,
});
const answer = (more) => answerParagraphs(answerOf(record(more), tellStory(record(more)))).flat();
const killed = { what: 'kill store-leader', kind: 'kill', members: ['store-2'], fromMs: 1000, toMs: 31_000 };
const refusing = { ...killed, what: 'refuse-requests ann', kind: 'refuse-requests', clients: 'ann' };
const time = (name, observedMs, more = {}) => ({ name, measure: 'time', observedMs, wanted: '', held: true, ...more });
const effect = (text, more = {}) => ({ kind: 'no-pod', text, fromMs: 2000, toMs: 50_000, ...more });
const changes = [
  step('apply a', 1000, { isChange: true }),
  step('apply b', 1500, { isChange: true }),
  step('wait', 60_000),
];

test.each([
  [{}, undefined],
  [{ outages: [killed] }, 'store-2 (store-leader) was killed, and stayed down for 30s.'],
  [
    { outages: [{ ...killed, toMs: 95_000 }] },
    'store-2 (store-leader) was killed, and stayed down for 1m29.1s, until the end.',
  ],
  [
    { outages: [refusing], faults: [{ ...refusing, hits: 3, unit: 'request' }] },
    'The fault “refuse-requests ann” was in force for 30s. It hit 3 requests.',
  ],
  [
    { outages: [refusing], faults: [{ ...refusing, unit: 'request' }] },
    'The fault “refuse-requests ann” was in force for 30s. What it hit is not known.',
  ],
  [{ steps: changes, effects: [effect('Bad.', { step: 0, isLinked: true })] }, 'The cause was the step “apply a”.'],
  [
    { steps: changes, effects: [effect('Bad.', { step: 1 })] },
    'The last change before the effect was the step “apply b”.',
  ],
  [
    {
      steps: changes,
      outages: [{ ...killed, fromMs: 21_000 }],
      effects: [effect('Bad.', { step: 0, isLinked: true })],
    },
    'The harm began with the step “apply a”.',
  ],
  [{ steps: changes }, 'The run changed the cluster with the step “apply a”, and then “apply b”.'],
])('the first line of %j is %j', (more, line) => {
  expect(answer(more)[0]).toBe(line);
});

test('a failed step has its reason beside it, and a value that it kept from coming is not told', () => {
  const obstacles = [{ workload: 'Pod default/a', why: 'is Pending' }];
  const steps = [step('until ready', 1000, { problem: 'not within 1s: 0 are\nPod default/a: is Pending', obstacles })];
  const never = { name: 'later', wanted: 'at most 1s', absence: { kind: 'not-reached' }, held: false };
  expect(answer({ held: false, steps, expectations: [never], bugs: ['b'] })).toEqual([
    'The run did not pass, with the bug b.',
    'The step “until ready” failed: not within 1s: 0 are; Pod default/a: is Pending.',
  ]);
});

test('a missed bound and a violated invariant are named with their values', () => {
  const invariants = [{ what: 'no write is lost', problems: ['a is gone'] }];
  const expectations = [time('back', 9000, { wanted: 'at most 5s', held: false })];
  expect(answer({ held: false, invariants, expectations })).toEqual([
    'The run did not pass.',
    'It is not true that no write is lost: a is gone.',
    '“back” was 9s, and should be at most 5s.',
    'Measured, in the order of time:',
    '  ✗ back: 9s (should be at most 5s)',
  ]);
});

test('the sentences come first, and then one figure to a line, in the order of time and each with its period', () => {
  const period = (fromMs, toMs) => ({ period: { from: 'a', to: 'b', fromMs, toMs } });
  const expectations = [
    time('until NotReady', 52_173, { ...period(1000, 53_173), wanted: 'at least 38s' }),
    time('until elsewhere', 353_258, period(1000, 354_258)),
    {
      name: 'failed until then',
      measure: 'errorRate',
      observed: 48.53,
      wanted: '',
      held: true,
      ...period(1000, 53_173),
    },
    { name: 'no value', wanted: '', absence: { kind: 'not-reached' }, held: true },
  ];
  expect(
    answer({ summary: 'It waits.', outages: [killed], effects: [effect('Bad.'), effect('Worse.')], expectations }),
  ).toEqual([
    'It waits.',
    'store-2 (store-leader) was killed, and stayed down for 30s.',
    'Bad.',
    'Worse.',
    'Measured, in the order of time:',
    '  ✓ until NotReady: 52.2s',
    '  • failed until then: 48.5% (from 0s to 52.2s)',
    '  • until elsewhere: 5m53.3s',
  ]);
});

test('a value that has just missed its bound has the digits that show it', () => {
  const expectations = [time('back', 5020, { wanted: 'at most 5s', held: false })];
  expect(answer({ held: false, expectations })).toContain('“back” was 5.02s, and should be at most 5s.');
});

test('a wait that one time explains is not unknown because another time lacks its cause', () => {
  const period = { from: 'a', to: 'b', fromMs: 1000, toMs: 51_000 };
  const expectations = [
    time('errors end', 50_000, { period, parts: [{ ms: 48_000 }, { ms: 2000, reason: 'a sync' }] }),
    time('back', 50_000, {
      period,
      parts: [
        { ms: 10_000, reason: 'a Lease' },
        { ms: 40_000, reason: 'a taint' },
      ],
    }),
  ];
  expect(answer({ expectations }).at(-1)).toBe('The largest wait was 40s of “back”: a taint.');
});

const backedOff = { reason: 'a watch backed off', daemon: 'scheduler-1', watches: 'pods' };

test.each([
  [
    [
      { ms: 30_000, reason: 'the fault lasted' },
      { ms: 5000, reason: 'other' },
      ...Array(2).fill({ ms: 4000, ...backedOff }),
    ],
    'The largest wait was 8s: a watch backed off (the watch of pods in scheduler-1).',
  ],
  [
    [
      {
        ms: 9000,
        reason: 'it waited',
        daemon: 'manager-1',
        controller: 'job-controller',
        object: 'jobs/x/a',
        setting: '--s',
      },
    ],
    'The largest wait was 9s: it waited (the job-controller, for jobs/x/a; set by --s).',
  ],
  [[{ ms: 9000 }, { ms: 4000, ...backedOff }], 'The largest wait is not known: the record has no cause for 9s.'],
])('the largest wait among %j', (parts, line) => {
  expect(answer({ expectations: [time('back', 50_000, { parts })] }).at(-1)).toBe(line);
});

test('a run that measures nothing has the largest timer within its effect', () => {
  const timer = (reason, fromMs, toMs) => ({ lane: 'scheduler-1', reason, fromMs, toMs, hasDecided: true });
  const timers = [timer('within', 10_000, 30_000), timer('later', 50_000, 90_000)];
  expect(answer({ effects: [effect('Bad.')], timers }).at(-1)).toBe('The largest wait was 20s: within (scheduler-1).');
});

test('an effect that began before the first fault is in the story too', () => {
  const run = record({ outages: [{ ...killed, fromMs: 21_000 }], effects: [effect('Bad.')] });
  expect(tellStory(run).episodes[0].statements.at(-1)).toMatchObject({ text: 'Bad.', isOverall: true });
});

test('what a record lacks is said in the answer, the report and a comparison', () => {
  const invariants = [{ id: 'no-lost-write', what: 'no write is lost', verdict: 'not-checked', problems: [] }];
  const result = record({ gaps: [NO_LOGS], endsBroken: true, invariants });
  const lines = answer(result);
  expect(lines).toEqual([
    'The API took no write at the end.',
    expect.stringMatching(/^Not known: what the daemons did/),
    'Not known: whether no write is lost, because the cluster has ended broken.',
  ]);
  const html = renderReport(result, { css: '', scripts: [] });
  const { answerHtml } = JSON.parse(/id="run">(.*?)<\/script>/s.exec(html)[1]);
  expect(answerHtml.split(/<[^>]*>/).filter(Boolean)).toEqual(lines);
  const { runs } = compareRuns([result, record({})].map((each) => ({ name: 'a', result: each })));
  expect(runs.map(({ notKnown }) => notKnown)).toEqual([[lines[1]], []]);
});
