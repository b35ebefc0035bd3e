import { expect, it } from 'vitest';
import { testSeed } from '../../harness/seed.ts';
import { replayCommand } from './outcome.ts';
import { runSeed } from './run-seed.ts';

export const seedsOf = (count: number) => Array.from({ length: count }, (_, index) => testSeed() + index);

/** Tests `count` seeds in a row. Sixteen seeds are nearly an hour of simulated time. */
export function testSeeds(count: number): void {
  it(`the control plane and nodes keep their invariants in ${count} runs`, async () => {
    const sums = { faults: 0, requests: 0 };
    for (const seed of seedsOf(count)) {
      const { failure, faults, requests } = await runSeed(seed);
      if (failure !== undefined) {
        throw new Error(`Seed ${seed}: ${failure}\nReplay: ${replayCommand(seed)}`);
      }
      sums.faults += faults;
      sums.requests += requests;
    }
    // Runs in which nothing happened would prove nothing.
    expect(sums.faults).toBeGreaterThan(3 * count);
    expect(sums.requests).toBeGreaterThan(500 * count);
  });
}
