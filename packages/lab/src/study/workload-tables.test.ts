import { expect, test } from 'vitest';
import { studyOf, studyRun } from '../testing/studies.ts';
import { runWorkloadTables, studyRegressions, studyWorkloadTables } from './workload-tables.ts';

const web = {
  workload: 'Deployment default/web',
  wanted: 2,
  before: 2,
  fewest: 1,
  after: 2,
  withoutAnyMs: 0,
  causes: [],
};

test('a run has a table only if it has measured workloads', () => {
  expect(runWorkloadTables({ expectations: [{ name: 'exit' }] })).toEqual([]);
  const tables = runWorkloadTables({ expectations: [{ name: 'drain', workloads: [web] }], assumptions: ['one'] });
  expect(tables).toMatchObject([{ headings: ['workload', 'pods', 'drain'], assumptions: ['one'] }]);
});

test('a study has one for each combination that has, and tells an assumption once', () => {
  const runs = [
    studyRun({ x: 1 }, 0, { workloads: [[web]], assumptions: ['one'] }),
    studyRun({ x: 1 }, null),
    studyRun({ x: 2 }, 0, { workloads: [[web]], assumptions: ['one', 'two'] }),
    studyRun({ x: 3 }, null),
  ];
  expect(studyWorkloadTables(studyOf(runs))).toMatchObject([
    { title: 'The fewest ready pods of each workload, with x=1', assumptions: ['one'] },
    { title: 'The fewest ready pods of each workload, with x=2', assumptions: ['two'] },
  ]);
});

test('a study of one version does not say that nothing got worse', () => {
  const survey = { isRelative: true, rows: [] };
  expect(studyRegressions(studyOf([{ ...studyRun({ x: 1 }, 0), survey }]))).toBeUndefined();
});
