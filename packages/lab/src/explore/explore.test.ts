import { seededRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { allSteps } from '../experiments/experiment.ts';
import { Coverage } from './coverage.ts';
import { explore } from './explore.ts';
import { generateAround, readGivenFile } from './given-file.ts';
import { shrink } from './shrink.ts';

/** A cluster on which every step works. */
async function healthy({ steps }, seed) {
  return { seed, steps: allSteps(steps), invariants: [], expectations: [], events: [] };
}

/** A cluster that loses a write if a disk fails. */
async function fragile(experiment, seed) {
  const isLost = allSteps(experiment.steps).some(({ request }) => request?.kind === 'failing-disk');
  return {
    ...(await healthy(experiment, seed)),
    invariants: [{ id: 'no-lost-write', problems: isLost ? ['lost'] : [] }],
  };
}

async function trialsOf(seed, count, parallel = 1) {
  const all = [];
  const onTrial = (trial, number) => {
    all[number - 1] = trial;
  };
  await explore({ seed, play: healthy, parallel, isOver: (trials) => trials === count, onTrial });
  return all;
}

test('a seed determines the trials, however many run at once', async () => {
  const texts = async (seed, parallel) => (await trialsOf(seed, 6, parallel)).map(({ text }) => text);
  const first = await texts(1, 1);
  expect(new Set([...first, ...(await texts(2, 1))]).size).toBe(12);
  expect(await texts(1, 4)).toEqual(first);
});

test('sixty trials are valid experiments, and have every kind of cluster, change and fault', async () => {
  const coverage = new Coverage(false);
  for (const trial of await trialsOf(1, 60)) {
    coverage.add(trial);
  }
  const { clusters, changes, faults } = coverage.exercised;
  expect(Object.entries({ ...clusters, ...changes, ...faults }).filter(([, count]) => count === 0)).toEqual([]);
});

test('the finding is the first trial that fails, and is shrunk to the move that it needs', async () => {
  const search = (parallel) => explore({ seed: 1, play: fragile, parallel, isOver: () => false });
  const { found, trials } = await search(1);
  expect((await search(8)).trials).toBe(trials);
  const { lines, violations } = await shrink(found, { play: fragile });
  expect(violations).toEqual([{ invariant: 'no-lost-write', problem: 'lost' }]);
  expect(lines.map(({ step }) => step.fault)).toEqual(['failing-disk']);
});

test("faults come neither into a fault of the user's file, nor into a time that it measures", () => {
  const text = `
title: Mine
steps:
  - { wait: 1s }
  - { fault: kill, target: store, for: 1m, name: down }
  - { stop: down, name: up }
  - { until: { writes: acknowledged }, name: written }
expect: [{ name: recovery, from: up, to: written, atMost: 5s }]`;
  const given = readGivenFile('mine.yaml', text);
  expect(given.gaps).toEqual([1, 4]);
  const { lines } = generateAround(given, seededRandom(1));
  expect(lines.filter(({ isGiven }) => isGiven)).toHaveLength(4);
  expect(lines.some(({ step }) => step.until?.converged)).toBe(true);
});

test('manifests must settle in each of their namespaces', () => {
  const text =
    '{ apiVersion: v1, kind: Secret, metadata: { name: a } }\n---\n{ apiVersion: v1, kind: Secret, metadata: { name: a, namespace: b } }';
  const { steps } = readGivenFile('app.yaml', text).content;
  expect(steps.flatMap(({ until }) => until?.settled ?? [])).toEqual(['default', 'b']);
  expect(() => readGivenFile('app.yaml', 'kind: Secret')).toThrow(
    'app.yaml: object 1 needs apiVersion, kind and metadata',
  );
});
