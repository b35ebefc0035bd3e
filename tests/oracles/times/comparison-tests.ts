import { describeValues } from '@wherry/lab';
import { describe, expect, it } from 'vitest';
import { upstreamWaits } from '../../../packages/lab/src/upstream-waits/upstream-waits.ts';
import { readCase } from './cases.ts';
import { readRuns, runsOf, wasBusy } from './record.ts';
import { simulateVariant } from './simulate.ts';
import { describeComparison } from './verdict.ts';

export function testCases(names: readonly string[]): void {
  describe.each(names.map(readCase))('$name', (timesCase) => {
    it.each(timesCase.variants.map((variant) => [describeValues(variant.values), variant]))(
      'takes as long as on the official programs with %s',
      async (_, variant) => {
        const runs = runsOf(variant, readRuns(timesCase)).filter((run) => !wasBusy(run));
        expect(runs.length, 'runs that were recorded on a quiet machine').toBe(timesCase.seeds);
        const { comparisons, results } = await simulateVariant(timesCase, variant);
        expect(results.flatMap(({ steps }) => steps.flatMap(({ problem }) => problem ?? []))).toEqual([]);
        expect(comparisons).not.toEqual([]);
        expect(comparisons.filter(({ agrees }) => !agrees).map(describeComparison)).toEqual([]);
      },
    );

    it('has two values of a parameter, and checks a wait of the table', () => {
      expect(timesCase.variants.length).toBeGreaterThan(1);
      expect(upstreamWaits.filter(({ standing }) => standing.experiment === timesCase.name)).not.toEqual([]);
    });
  });
}
