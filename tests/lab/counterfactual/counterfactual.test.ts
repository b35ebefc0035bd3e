import { seededRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { testSeed } from '../../harness/seed.ts';
import { draw } from './draw.ts';
import { judge } from './judge.ts';
import { playWith } from './play.ts';

const EXPERIMENTS = 50;

test('of the seconds of drawn experiments, at most 1 % are explained wrongly and 10 % not at all', {
  timeout: 2_000_000,
}, async () => {
  const verdicts = [];
  const firstSeed = testSeed();
  for (let seed = firstSeed; seed < firstSeed + EXPERIMENTS; seed++) {
    const drawn = draw(seededRandom(seed));
    const verdict = await judge(drawn, playWith(seed));
    for (const { ms, why } of verdict?.wrong ?? []) {
      console.log(`Seed ${seed}, ${drawn.activity}: ${ms} ms are wrong: ${why}`);
    }
    verdicts.push(...(verdict === undefined ? [] : [verdict]));
  }
  const sum = (all) => all.reduce((total, ms) => total + ms, 0);
  const totalMs = sum(verdicts.map((verdict) => verdict.totalMs));
  const shares = {
    wrong: sum(verdicts.flatMap(({ wrong }) => wrong.map(({ ms }) => ms))) / totalMs,
    unexplained: sum(verdicts.map(({ unexplainedMs }) => unexplainedMs)) / totalMs,
    tested: sum(verdicts.map(({ testedMs }) => testedMs)) / totalMs,
  };
  console.log(`${verdicts.length} experiments took ${Math.round(totalMs / 1000)} s: ${JSON.stringify(shares)}`);
  expect(verdicts.length).toBeGreaterThan(0.8 * EXPERIMENTS);
  expect(shares.wrong).toBeLessThanOrEqual(0.01);
  expect(shares.unexplained).toBeLessThanOrEqual(0.1);
});
