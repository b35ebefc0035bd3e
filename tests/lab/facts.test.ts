// Each experiment that was measured on the official programs, simulated in `upstream` mode, against their facts.
import { expect, test } from 'vitest';
import { agreementWithOfficial, differingFacts, playToCompare } from '../../scripts/measure/records.ts';
import { recordedResults } from '../../scripts/measure/results-page.ts';
import { canBeSimulated, playSimulated } from '../../scripts/measure/simulate.ts';
import { acceptedFacts } from './differences.ts';
import { problemsOf } from './problems.ts';
import { expectViewsToAgree } from './views.ts';

const measured = recordedResults().filter(
  ({ experiment, official }) => official.length > 0 && canBeSimulated(experiment),
);

test.for(measured)('$experiment.name passes, with the facts of the official programs', async ({ experiment }) => {
  const runs = await playToCompare(experiment, async (seed) => {
    const result = await playSimulated(experiment, seed);
    expect(problemsOf(result), `seed ${seed}`).toEqual([]);
    expectViewsToAgree(result);
    return result;
  });
  expect(differingFacts(agreementWithOfficial(experiment, runs))).toEqual(acceptedFacts(experiment.name, 'simulated'));
});
