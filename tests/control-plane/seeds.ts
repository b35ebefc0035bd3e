import { expect, it } from 'vitest';
import { testSeed } from '../harness/seed.ts';
import { runOnAllCores } from '../simulation/all-cores.ts';
import { type Outcome, replayCommand } from './outcome.ts';
import type { Order } from './worker.ts';

/** Runs in plain Node.js: transforming the whole control plane for vitest would take longer than the runs. */
export async function resultsOf<Result>(orders: readonly Order[]): Promise<readonly Result[]> {
  const results: Result[] = [];
  const worker = new URL('./worker.ts', import.meta.url);
  await runOnAllCores(worker, orders, (result: Result) => void results.push(result));
  return results;
}

/** Tests `count` seeds in a row. Sixteen seeds are nearly an hour of simulated time. */
export function testSeeds(count: number): void {
  it(`the control plane and nodes keep their invariants in ${count} runs, and a run replays deterministically`, async () => {
    const seeds = Array.from({ length: count }, (_, index) => testSeed() + index);
    const outcomes = await resultsOf<Outcome>([testSeed(), ...seeds]);
    for (const { seed, failure } of outcomes) {
      if (failure !== undefined) throw new Error(`Seed ${seed}: ${failure}\nReplay: ${replayCommand(seed)}`);
    }
    const sum = (key: 'faults' | 'requests') => outcomes.reduce((total, outcome) => total + outcome[key], 0);
    // Runs in which nothing happened would prove nothing.
    expect(sum('faults')).toBeGreaterThan(5 * count);
    expect(sum('requests')).toBeGreaterThan(1_000 * count);
    const hashes = outcomes.filter(({ seed }) => seed === testSeed()).map(({ hash }) => hash);
    expect(hashes).toHaveLength(2);
    expect(new Set(hashes).size).toBe(1);
    expect(new Set(outcomes.map(({ hash }) => hash)).size).toBe(count);
  });
}
