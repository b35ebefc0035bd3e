// The records of the lab's experiments, and the page that is made from them. tests/lab plays the experiments.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { measuredFile, readRuns } from '../../packages/clusters/src/lab/measured.ts';
import { differingFacts, isCurrent, ownRunsFile } from '../../scripts/measure/records.ts';
import { countSymptoms, recordedResults, resultsFile, resultsPage } from '../../scripts/measure/results-page.ts';
import { acceptedDifferences, acceptedFacts } from '../lab/differences.ts';
import { root } from './sources.ts';

const results = recordedResults();

test.each([
  ['npm run measure', measuredFile(root)],
  ['npm run results', ownRunsFile],
])('each record of "%s" belongs to the present steps of its experiment', (command, file) => {
  const stale = readRuns(file).flatMap((run) => (isCurrent(run) ? [] : run.experiment));
  expect([...new Set(stale)], `run "${command} -- <experiment>"`).toEqual([]);
});

test('results.md is current', () => {
  expect(readFileSync(resultsFile, 'utf8'), 'run "npm run results -- --page-only"').toBe(resultsPage());
});

test('the recorded runs differ from the official ones in the accepted differences, and in no other fact', () => {
  const compared = results.filter(({ upstream }) => upstream.length > 0);
  const listed = (factsOf) =>
    compared.flatMap((each) => factsOf(each).map((fact) => `${each.experiment.name}: ${fact}`));
  expect(listed(({ agreement }) => differingFacts(agreement))).toEqual(
    listed(({ experiment, upstream }) => acceptedFacts(experiment.name, upstream[0]?.simulated ? 'simulated' : 'real')),
  );
});

test('each accepted difference names an experiment that was measured', () => {
  const measured = results.flatMap(({ experiment, official }) => (official.length > 0 ? experiment.name : []));
  expect(acceptedDifferences.filter(({ experiment }) => !measured.includes(experiment))).toEqual([]);
});

test('at most one symptom in twenty differs', () => {
  expect(20 * acceptedDifferences.length).toBeLessThanOrEqual(countSymptoms(results).steady);
});

test('neither a step nor what no run showed is a symptom', () => {
  const run = (...observed) => ({ facts: { observed, steps: { kill: true }, expectations: {} } });
  const official = [run('both', 'theirs', 'rare'), run('both', 'theirs')];
  const upstream = [run('both', 'ours', 'ours at times'), run('both', 'ours')];
  expect(countSymptoms([{ official, upstream, agreement: {} }])).toEqual({
    steady: 2,
    shown: 1,
    extra: 1,
    unsteady: 2,
    unseen: 1,
  });
});
