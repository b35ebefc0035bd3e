import type { RunResult } from '@wherry/lab';
import { playSimulated } from '../../../scripts/measure/simulate.ts';
import type { TimesCase, Variant } from './cases.ts';
import { readRuns, runsOf, timesOf } from './record.ts';
import { type Comparison, compareTimes } from './verdict.ts';

/** Where chance decides a time, a new draw lies outside the range of this many in one case of 24. */
const SEEDS_WITH_CHANCE = 48;
/** Further seeds can only widen the range, so they are played in rounds until it has the official times. */
const SEEDS_PER_ROUND = 12;

export interface SimulatedVariant {
  readonly comparisons: readonly Comparison[];
  readonly results: readonly RunResult[];
}

/** Simulates one variant with fixed seeds, and compares it with the record. */
export async function simulateVariant(timesCase: TimesCase, variant: Variant): Promise<SimulatedVariant> {
  const seeds = timesCase.seeds === 1 ? 1 : SEEDS_WITH_CHANCE;
  const official = runsOf(variant, readRuns(timesCase)).map(({ timesMs }) => timesMs);
  const results: RunResult[] = [];
  for (let seed = 1; ; seed++) {
    results.push(await playSimulated(variant.experiment, seed));
    const comparisons = compareTimes(official, results.map(timesOf));
    if (seed === seeds || (seed % SEEDS_PER_ROUND === 0 && comparisons.every(({ agrees }) => agrees))) {
      return { comparisons, results };
    }
  }
}
