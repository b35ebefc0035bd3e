import { expect, test } from 'vitest';
import { NO_LOGS } from '../record/gaps.ts';
import { compareRuns } from '../report/compare.ts';
import { renderReport } from '../report/render-report.ts';
import { answerOf } from './answer.ts';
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
const answer = (more) => answerOf(record(more), tellStory(record(more)));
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
  [{ outages: [killed] }, 'Fault: kill store-leader (store-2) for 30s.'],
  [{ outages: [{ ...killed, toMs: 95_000 }] }, 'Fault: kill store-leader (store-2) for 1m29.1s, until the end.'],
  [
    { outages: [refusing], faults: [{ ...refusing, hits: 3, unit: 'request' }] },
    'Fault: refuse-requests ann for 30s, which hit 3 requests.',
  ],
  [
    { outages: [refusing], faults: [{ ...refusing, unit: 'request' }] },
    'Fault: refuse-requests ann for 30s, whose hits are not known.',
  ],
  [{ steps: changes, effects: [effect('Bad.', { step: 0, isLinked: true })] }, 'Cause: apply a.'],
  [{ steps: changes, effects: [effect('Bad.', { step: 1 })] }, 'Last change before the effect: apply b.'],
  [
    {
      steps: changes,
      outages: [{ ...killed, fromMs: 21_000 }],
      effects: [effect('Bad.', { step: 0, isLinked: true })],
    },
    'Fault: apply a; kill store-leader (store-2) for 10s.',
  ],
  [{ steps: changes }, 'Changes: apply a; then apply b.'],
])('the first line of %j is %j', (more, line) => {
  expect(answer(more)[0]).toBe(line);
});

test('a failed step has its reason beside it, and a value that it kept from coming is not told', () => {
  const obstacles = [{ workload: 'Pod default/a', why: 'is Pending' }];
  const steps = [step('until ready', 1000, { problem: 'not within 1s: 0 are\nPod default/a: is Pending', obstacles })];
  const never = { name: 'later', wanted: 'at most 1s', absence: { kind: 'not-reached' }, held: false };
  expect(answer({ held: false, steps, expectations: [never], bugs: ['b'] })).toEqual([
    'Failed: “until ready”: not within 1s: 0 are; Pod default/a: is Pending. It ran with the bug b.',
  ]);
});

test('a missed bound and a violated invariant are named with their values', () => {
  const invariants = [{ what: 'no write is lost', problems: ['a is gone'] }];
  const expectations = [time('back', 9000, { wanted: 'at most 5s', held: false })];
  expect(answer({ held: false, invariants, expectations })).toEqual([
    'Failed: It is not true that no write is lost: a is gone. “back” was 9s, and should be at most 5s.',
  ]);
});

test('five lines have every measured time, also beside many effects, and nothing of one without a value', () => {
  const effects = Array.from({ length: 9 }, (_, index) => effect(`Effect ${index} ${'x'.repeat(100)}.`));
  const parts = [{ ms: 9000, reason: 'it waited' }];
  const times = Array.from({ length: 12 }, (_, index) => time(`the time number ${index} of this run`, 9000, { parts }));
  const without = { name: 'no value', wanted: '', absence: { kind: 'not-reached' }, held: true };
  const steps = [step('until ready', 1000, { problem: 'no' })];
  const lines = answer({ held: false, outages: [killed], steps, effects, expectations: [...times, without] });
  expect(lines.map((line) => line.split(':')[0])).toEqual(['Fault', 'Failed', 'Effect', 'Measured', 'Largest wait']);
  expect(lines[2]).toMatch(/^Effect: Effect 0 x+\. \(and 8 more\)$/);
  expect(times.filter(({ name }) => !lines[3].includes(`${name}: 9s`))).toEqual([]);
  expect(lines.join()).not.toContain('no value');
});

const backedOff = { reason: 'a watch backed off', daemon: 'scheduler-1', watches: 'pods' };

test.each([
  [
    [
      { ms: 30_000, reason: 'the fault lasted' },
      { ms: 5000, reason: 'other' },
      ...Array(2).fill({ ms: 4000, ...backedOff }),
    ],
    'Largest wait: 8s, a watch backed off (the watch of pods in scheduler-1).',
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
    'Largest wait: 9s, it waited (the job-controller, for jobs/x/a; set by --s).',
  ],
  [[{ ms: 9000 }, { ms: 4000, ...backedOff }], 'Largest wait: not known. The record has no cause for 9s.'],
])('the largest wait among %j', (parts, line) => {
  expect(answer({ expectations: [time('back', 50_000, { parts })] }).at(-1)).toBe(line);
});

test('a run that measures nothing has the largest timer within its effect', () => {
  const timer = (reason, fromMs, toMs) => ({ lane: 'scheduler-1', reason, fromMs, toMs, hasDecided: true });
  const timers = [timer('within', 10_000, 30_000), timer('later', 50_000, 90_000)];
  expect(answer({ effects: [effect('Bad.')], timers }).at(-1)).toBe('Largest wait: 20s, within (scheduler-1).');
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
    'Effect: The API took no write at the end.',
    expect.stringMatching(/^Not known: what the daemons did/),
    'Not known: whether no write is lost, because the cluster has ended broken.',
  ]);
  const html = renderReport(result, { css: '', scripts: [] });
  expect(JSON.parse(/id="run">(.*?)<\/script>/s.exec(html)[1]).answer).toEqual(lines);
  const { runs } = compareRuns([result, record({})].map((each) => ({ name: 'a', result: each })));
  expect(runs.map(({ notKnown }) => notKnown)).toEqual([[lines[1]], []]);
});
