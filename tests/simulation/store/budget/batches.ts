import { describe, expect, it } from 'vitest';
import { testSeed } from '../../../harness/seed.ts';
import { replayCommand, runSeed } from '../run-seed.ts';

/** The long run: 2,000 seeds, more than ten simulated hours. A file each, so that all cores are used. */
const PARTS = 4;
const SEEDS = 2000;
const SEEDS_PER_TEST = 25;

/** @param part 0 … 3 */
export function describePart(part: number): void {
  describeSeeds(testSeed() + (part * SEEDS) / PARTS, SEEDS / PARTS);
}

export function describeSeeds(first: number, count: number): void {
  const batches = Array.from({ length: count / SEEDS_PER_TEST }, (_, i) => first + i * SEEDS_PER_TEST);
  describe('a store under faults', () => {
    it.each(batches)(`keeps its invariants in ${SEEDS_PER_TEST} runs from seed %i on`, async (from) => {
      let answered = 0;
      let faults = 0;
      for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
        const outcome = await runSeed(seed);
        const { failure } = outcome;
        if (failure !== undefined) {
          throw new Error(`Seed ${seed}: ${failure}\nReplay: ${replayCommand(seed)}`);
        }
        answered += outcome.answered;
        faults += outcome.faults;
      }
      // Runs in which nothing happened would prove nothing.
      expect(answered).toBeGreaterThan(100 * SEEDS_PER_TEST);
      expect(faults).toBeGreaterThan(5 * SEEDS_PER_TEST);
    });
  });
}
