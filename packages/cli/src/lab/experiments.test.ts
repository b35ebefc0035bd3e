import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { allExperiments, clusterNameFor, findExperiment } from './experiments.ts';
import { topics } from './topics.ts';

test.each(['mine.yaml', 'mine.YAML', 'mine.Yml', 'mine.json'])('%s is the file of an experiment', (file) => {
  const root = mkdtempSync(join(tmpdir(), 'wherry-experiment-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, file), JSON.stringify({ title: 'Mine', steps: [{ wait: '1s' }] }));
  expect(findExperiment({ root }, join(root, file))).toMatchObject({ name: 'mine', title: 'Mine' });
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
