import { expect, it } from 'vitest';
import { seedsOf, testSeeds } from './seeds.ts';
import { shortRuns, shortRunsInChild } from './short-runs.ts';

testSeeds(2);

it('two seeds replay in another process with the same traces', async () => {
  const outcomes = await shortRuns(seedsOf(2));
  expect(outcomes.map(({ failure }) => failure)).toEqual([undefined, undefined]);
  expect(outcomes[0].hash).not.toBe(outcomes[1].hash);
  expect(await shortRunsInChild(seedsOf(2))).toEqual(outcomes);
});
