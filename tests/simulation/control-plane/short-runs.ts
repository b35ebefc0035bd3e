// Short runs with many faults, whose traces are compared. As a program it prints the outcomes of the seeds that it is given.
import { fileURLToPath } from 'node:url';
import { succeed } from '../../harness/run.ts';
import type { Outcome } from './outcome.ts';
import { runSeed } from './run-seed.ts';

export async function shortRuns(seeds: readonly number[]): Promise<readonly Outcome[]> {
  const outcomes = [];
  for (const seed of seeds) {
    const profile = { seconds: 15, faultEveryMs: 1_500, settles: false, stores: seed % 2 === 0 ? 3 : 1 };
    outcomes.push(await runSeed(seed, { profile }));
  }
  return outcomes;
}

/** In reverse order, so that state which outlives a cluster shows. */
export async function shortRunsInChild(seeds: readonly number[], timeoutMs?: number): Promise<readonly Outcome[]> {
  const args = [fileURLToPath(import.meta.url), ...seeds.toReversed().map(String)];
  return JSON.parse(await succeed(process.execPath, args, { timeoutMs })).reverse();
}

if (import.meta.main) {
  process.stdout.write(JSON.stringify(await shortRuns(process.argv.slice(2).map(Number))));
}
