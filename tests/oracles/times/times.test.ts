import { describeValues } from '@wherry/lab';
import { describe, expect, it } from 'vitest';
import { upstreamWaits } from '../../../packages/lab/src/upstream-waits/upstream-waits.ts';
import { caseNames, readCase } from './cases.ts';
import { readRuns, runsOf } from './record.ts';
import { simulateVariant } from './simulate.ts';
import { describeComparison } from './verdict.ts';

describe.each(caseNames().map(readCase))('$name', (timesCase) => {
  it.each(timesCase.variants.map((variant) => [describeValues(variant.values), variant]))(
    'takes as long as on the official programs with %s',
    async (_, variant) => {
      expect(runsOf(variant, readRuns(timesCase)).length, 'recorded runs').toBeGreaterThanOrEqual(timesCase.seeds);
      const { comparisons, results } = await simulateVariant(timesCase, variant);
      expect(results.flatMap(({ steps }) => steps.flatMap(({ problem }) => problem ?? []))).toEqual([]);
      expect(comparisons).not.toEqual([]);
      expect(comparisons.filter(({ agrees }) => !agrees).map(describeComparison)).toEqual([]);
    },
  );

  it('has two values of a parameter, and checks a wait of the table', () => {
    expect(timesCase.variants.length).toBeGreaterThan(1);
    expect(upstreamWaits.filter(({ check }) => check.experiment === timesCase.name)).not.toEqual([]);
  });
});
