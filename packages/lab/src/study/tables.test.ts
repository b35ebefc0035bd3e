import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { resultsOf } from './results.ts';
import { formatSpread, spreadOf } from './statistics.ts';
import { crashOutcome, measurementsOf, outcomeOf } from './study.ts';
import { fitColumns, rowsOf, studyCsv, studyRows, summaryTable } from './tables.ts';

test.each([
  [[3, 1, 2], 's', '2s (1s-3s)'],
  [[10, 9, 100, 20], '', '15 (9-100)'],
  [[0, 0], '%', '0%'],
  [[0.0123456, null], 's', '12ms, never 1/2'],
  [[352.4, 360], 's', '5m56.2s (5m52.4s-6m0s)'],
  [[null, null], 's', 'never 2/2'],
])('the values %j in %j are summed up as %s', (values, unit, text) => {
  const runs = values.map((value) => studyRun({}, value));
  expect(formatSpread(spreadOf(runs, 0), unit)).toBe(text);
});

const study = studyOf([
  studyRun({ outage: '5s' }, null, { verdict: 'failed' }),
  studyRun({ outage: '5s' }, 6.5, { seed: 2, facts: ['scheduler exited'] }),
  studyRun({ outage: 'a, "b"' }, 7),
  studyRun({ outage: 'a, "b"' }, null, { seed: 2, ...crashOutcome('no memory', [{ name: 'exit' }]) }),
]);

test('the table counts values that never came, and crashed runs apart from them', () => {
  const { values, results } = summaryTable(study);
  const columns = [...values, ...results];
  expect([columns.map(({ heading }) => heading), ...rowsOf(columns)]).toEqual([
    ['outage', 'passed', 'exit: median (range)', 'scheduler exited'],
    ['5s', '1/2', '6.5s, never 1/2', '1/2'],
    ['"a, \\"b\\""', '1/2, 1 crashed', '7s', '0/1'],
  ]);
});

test('a run whose record has a gap does not count against a fact', () => {
  const facts = { observed: [], incomplete: ['exits'] };
  const lacking = outcomeOf({
    verdict: 'passed',
    held: true,
    expectations: [],
    invariants: [],
    steps: [],
    faults: [],
    facts,
  });
  const runs = [studyRun({ x: 1 }, 5, { facts: ['scheduler exited'] }), studyRun({ x: 2 }, 5, lacking)];
  const gapped = studyOf(runs, { measurements: [] });
  expect(summaryTable(gapped).results.at(-1)).toEqual({ heading: 'scheduler exited', cells: ['1/1', 'not known'] });
  expect(resultsOf(gapped)).toEqual([
    'The runs differ in x (1, 2). 2 of 2 runs passed.\nIn every run that can tell, scheduler exited.\nSome facts are not known of 1 run, whose record is incomplete.',
  ]);
});

test('a measurement that no run could take has no column, and comes last', () => {
  const absent = { measured: [null, 5], absences: [{ kind: 'not-measurable' }, null] };
  const measurements = [
    { name: 'errors', unit: '%' },
    { name: 'exit', unit: 's' },
  ];
  const partial = studyOf([studyRun({}, null, absent)], { measurements });
  expect(summaryTable(partial).results.map(({ heading }) => heading)).toEqual(['passed', 'exit: median (range)']);
  expect(resultsOf(partial).slice(1)).toEqual(['"exit" is 5s in 1 run.', '"errors" has no value: not measurable 1/1.']);
});

test('the table of a search has one column for what it looks for', () => {
  const runs = [true, false].map((found) => studyRun({ x: 1 }, 5, { found, facts: found ? ['it'] : [] }));
  const { results } = summaryTable(studyOf(runs, { sought: { kind: 'fact', name: 'it' } }));
  expect(results.filter(({ heading }) => heading === 'it')).toEqual([{ heading: 'it', cells: ['1/2'] }]);
});

test('a table that is too wide is split, and each part has the values', () => {
  const headings = fitColumns(summaryTable(study), 50, 3).map((columns) => columns.map(({ heading }) => heading));
  expect(headings).toEqual([
    ['outage', 'passed', 'exit: median (range)'],
    ['outage', 'scheduler exited'],
  ]);
});

test('CSV and JSON have a row for each run', () => {
  expect(studyCsv(study)).toBe(
    'outage,seed,verdict,exit,exit: absence\n5s,1,failed,,\n5s,2,passed,6.5,\n"a, ""b""",1,passed,7,\n"a, ""b""",2,crashed,,\n',
  );
  expect(studyRows(study, 'name')).toMatchObject([
    { outage: '5s', seed: 1, verdict: 'failed', exit: null, study: 'name' },
    { exit: 6.5, facts: ['scheduler exited'] },
    { outage: 'a, "b"' },
    { verdict: 'crashed', problem: 'no memory' },
  ]);
});

test.each([
  ['a\nb', '"a\nb"'],
  ['=1+1', "'=1+1"],
  ['@a', "'@a"],
  ['-SUM(A1)', "'-SUM(A1)"],
  ['-30s', '-30s'],
  ['+100Mi', '+100Mi'],
  ['+1+1', "'+1+1"],
  ['-B2&C2', "'-B2&C2"],
  ['-B2', "'-B2"],
])('the value %j is the field %j', (value, field) => {
  expect(studyCsv(studyOf([studyRun({ x: value }, -1)]))).toBe(
    `x,seed,verdict,exit,exit: absence\n${field},1,passed,-1,\n`,
  );
});

test('no two columns have one name', () => {
  const expectations = ['outage', 'seed', 'x', 'x'].map((name) => ({ name, measure: 'errorRate' }));
  const names = measurementsOf({ expect: expectations, parameters: { outage: 1 } }).map(({ name }) => name);
  expect(names).toEqual(['outage (2)', 'seed (2)', 'x', 'x (2)']);
  const [row] = studyRows(studyOf([studyRun({ command: 'mine' }, 1)]), 'name');
  expect(row).toMatchObject({ command: 'mine' });
});

test('times become seconds, and a failed run keeps its first problem', () => {
  const expectations = [{ observedMs: 1500 }, { observed: 0 }, {}].map((each) => ({ ...each, held: true }));
  const result = {
    held: false,
    verdict: 'failed',
    expectations,
    invariants: [],
    faults: [],
    steps: [{ what: 'until x', problem: 'not in time' }],
  };
  expect(outcomeOf(result)).toMatchObject({
    verdict: 'failed',
    measured: [1.5, 0, null],
    problem: 'until x: not in time',
  });
});
