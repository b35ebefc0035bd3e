import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { seedsOf } from './seeds.ts';
import { shortRuns, shortRunsInChild } from './short-runs.ts';

const COUNT = 25;
const TIMEOUT_MS = 1_200_000;

it(`${COUNT} seeds replay with the same traces in another process, beside a busy loop`, {
  timeout: 2 * TIMEOUT_MS,
}, async () => {
  const seeds = seedsOf(COUNT);
  const outcomes = await shortRuns(seeds);
  expect(outcomes.filter(({ failure }) => failure !== undefined)).toEqual([]);
  expect(new Set(outcomes.map(({ hash }) => hash)).size).toBe(COUNT);

  const busy = new Worker(`while (performance.now() < ${performance.now() + TIMEOUT_MS});`, { eval: true });
  onTestFinished(() => busy.terminate());
  expect(await shortRunsInChild(seeds, TIMEOUT_MS)).toEqual(outcomes);
});
