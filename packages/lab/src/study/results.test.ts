import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { resultsOf } from './results.ts';

const measurements = [{ name: 'exit', unit: 's', from: 'killed', to: 'exited' }];
const subject = '"exit", measured from the step “killed” to “exited”,';
const afterOpening = (study) => resultsOf(study).slice(1);
const curve = (byValue) => Object.entries(byValue).flatMap(([x, times]) => times.map((time) => studyRun({ x }, time)));

test.each([
  [{ '1m': [40], '5s': [6], '10s': [11] }, 'grows with x: from 6s with x=5s to 40s with x=1m.'],
  [
    { '1m': [23], '2s': [7], '20s': [24] },
    'grows with x: from 7s with x=2s to 24s with x=20s. It goes no further, and is 23s with x=1m.',
  ],
  [{ 1: [20], 2: [10], 4: [9.9] }, 'falls with x: from 20s with x=1 to 9.9s with x=4.'],
  [{ 1: [5], 2: [20], 3: [8] }, 'changes with x: from 5s with x=1 to 20s with x=2.'],
  [{ a: [5], b: [20] }, 'changes with x: from 5s with x=a to 20s with x=b.'],
  [{ 1: [10], 2: [10.4] }, 'shows no change with x: it is 10.2s (10s-10.4s).'],
  [{ 1: [100], 2: [111] }, 'shows no change with x: it is 1m45.5s (1m40s-1m51s).'],
  [{ 1: [0.1], 2: [0.5] }, 'shows no change with x: it is 300ms (100ms-500ms).'],
  [{ 1: [1], 2: [1.5] }, 'shows no change with x: it is 1.3s (1s-1.5s).'],
  [{ 1: [10, 20], 2: [4, 10] }, 'shows no change with x: it is 10s (4s-20s).'],
  [{ 1: [2, 15], 2: [9, 21] }, 'shows no change with x: it is 12s (2s-21s).'],
])('the times %j: it %s', (byValue, sentence) => {
  expect(afterOpening(studyOf(curve(byValue), { measurements }))).toEqual([`${subject} ${sentence}`]);
});

test.each([
  ['without a varied parameter', studyOf([studyRun({}, 5), studyRun({}, 7)]), '"exit" is 6s (5s-7s) in 2 runs.'],
  ['whose runs all crashed', studyOf([studyRun({ x: 1 }, null, { verdict: 'crashed' })]), 'No run had a result.'],
  [
    'that searches',
    studyOf(
      [1, 2].map((seed) => studyRun({ x: 1 }, 5, { seed, found: false })),
      { sought: { kind: 'fact', name: 'it' } },
    ),
    'There is no point in this range at which "it" begins: it was never seen with x=1 (0 of 2 runs).',
  ],
])('the result of a study %s', (_, study, result) => {
  expect(resultsOf(study).at(-1)).toBe(result);
});

test('runs that waited in vain for different times are known to have waited the shortest', () => {
  const runs = [90_000, 50_000].map((ms) => studyRun({}, null, { absences: [{ kind: 'not-within', ms }] }));
  expect(afterOpening(studyOf(runs))).toEqual(['"exit" has no value: not within 50s 2/2.']);
});

test('each parameter has its own trend', () => {
  const runs = [1, 2].flatMap((x) => [1, 2].map((y) => studyRun({ x, y }, 10 * x)));
  expect(afterOpening(studyOf(runs))[0]).toContain('grows with x and shows no change with y: from 10s with x=1, y=1');
});

test('the result says where values are missing, and why', () => {
  const missing = (x, absence) => studyRun({ x }, null, { absences: [absence] });
  const runs = [missing(1, { kind: 'not-within', ms: 50_400 }), missing(2, { kind: 'not-reached' })];
  expect(afterOpening(studyOf(runs))).toEqual(['"exit" has no value: not within 50s 1/2, not reached 1/2.']);
  expect(afterOpening(studyOf([runs[0], studyRun({ x: 2 }, 7)]))).toEqual([
    '"exit" is 7s with x=2. With x=1 some values are missing: not within 50s 1/1.',
  ]);
});

test('a study begins with what broke, what differs, and the facts that followed', () => {
  const runs = [['a write hung'], ['a write hung', 'scheduler exited']].map((facts, index) =>
    studyRun({ x: index + 1 }, 0, { facts, faults: ['kill store-leader'] }),
  );
  expect(resultsOf(studyOf(runs, { measurements: [], seeds: [1] }))[0].split('\n')).toEqual([
    'The runs had the fault "kill store-leader".',
    'The runs differ in x (1, 2). 2 of 2 runs passed. With one seed, a difference may be chance: --seeds 5 shows how much runs vary.',
    'In every run, a write hung.',
    '"scheduler exited" was seen in 1 of 2 runs, with x=2.',
  ]);
});

test('faults that differ are told with their values', () => {
  const runs = ['kill', 'pause'].map((how) => studyRun({ how }, 0, { faults: [`${how} scheduler`] }));
  expect(resultsOf(studyOf(runs))[0]).toContain(
    'With how=kill, the runs had the fault "kill scheduler".\nWith how=pause, the runs had the fault "pause scheduler".',
  );
});

test('figures come in the order of time, with what their steps do and how often they missed their bound', () => {
  const figure = (to, toMs, verdict) => ({
    period: { from: 'kill scheduler', to, toMs },
    bound: 'at most 8s',
    verdict,
  });
  const runs = [7, 9].map((seconds) =>
    studyRun({}, 0, {
      measured: [seconds, 1],
      figures: [
        figure(`wait ${seconds}s`, 9000, seconds > 8 ? 'missed' : 'held'),
        figure('until it is gone', 1000, 'held'),
      ],
    }),
  );
  expect(afterOpening(studyOf(runs, { measurements: [...measurements, { name: 'gone', unit: 's' }] }))).toEqual([
    '"gone", measured from the step “kill scheduler” to “until it is gone”, is 1s in 2 runs.',
    '"exit", measured from the step “kill scheduler” to “exited”, is 8s (7s-9s) in 2 runs. It missed its bound (at most 8s) in 1 of 2 runs.',
  ]);
});
