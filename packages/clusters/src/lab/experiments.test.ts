import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { allExperiments, clusterNameFor, experimentOf, findExperiment, findExperimentFile } from './experiments.ts';
import { topics } from './topics.ts';

test.each(['mine.yaml', 'mine.YAML', 'mine.Yml', 'mine.json'])('%s is the file of an experiment', (file) => {
  const root = mkdtempSync(join(tmpdir(), 'wherry-experiment-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, file), JSON.stringify({ title: 'Mine', steps: [{ wait: '1s' }] }));
  expect(findExperiment({ root }, join(root, file))).toMatchObject({ name: 'mine', title: 'Mine' });
});

test('its paths are relative to the file, unless they are absolute, URLs or given', () => {
  const root = mkdtempSync(join(tmpdir(), 'wherry-experiment-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const steps = [{ load: 'a.yaml,/b.yaml,https://c.test/d.yaml,{{own}},{{given}}' }];
  writeFileSync(
    join(root, 'mine.yaml'),
    JSON.stringify({ title: 'Mine', parameters: { own: 'e', given: 'f' }, steps }),
  );
  const experiment = experimentOf(findExperimentFile({ root }, join(root, 'mine.yaml')), true, { given: 'f' });
  expect(experiment.steps[0].path).toBe(`${root}/a.yaml,/b.yaml,https://c.test/d.yaml,${root}/e,f`);
});

test.each([
  ['node-dies', 'lab-node-dies'],
  ['My_Test.v2 (copy)', 'lab-my-test-v2-copy'],
])('the experiment %s runs on the cluster %s', (name, cluster) => {
  expect(clusterNameFor(name)).toBe(cluster);
});

test('each built-in experiment has one topic, and a summary', () => {
  const all = allExperiments({ root: join(import.meta.dirname, '../../../..') });
  expect(Object.values(topics).flat().sort()).toEqual(all.map(({ name }) => name).sort());
  expect(all.filter(({ summary }) => !summary).map(({ name }) => name)).toEqual([]);
});
