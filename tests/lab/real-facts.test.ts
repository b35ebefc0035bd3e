// As facts.test.ts, on real processes. The experiments mostly wait, so several run side by side.
import { allSteps, hasLimits } from '@wherry/lab';
import { mitigations } from '@wherry/presets';
import { test } from 'vitest';
import { playAlone } from '../../scripts/measure/play.ts';
import {
  agreementWithOfficial,
  differingFacts,
  experimentNamed,
  playToCompare,
} from '../../scripts/measure/records.ts';
import { recordedResults } from '../../scripts/measure/results-page.ts';
import { canBeSimulated } from '../../scripts/measure/simulate.ts';
import { acceptedFacts } from './differences.ts';
import { changedFacts, problemsOf } from './problems.ts';

/** Three runs of the longest experiment. */
const slowly = { timeout: 3_600_000 };
const measured = recordedResults().filter(({ official }) => official.length > 0);

const TITLE = '$experiment.name passes, with the facts of the official programs';

async function compare({ experiment }, { expect }) {
  const runs = await playToCompare(experiment, async (seed) => {
    const result = await playAlone(experiment, ['--failures=upstream', `--seed=${seed}`]);
    expect(problemsOf(result), `seed ${seed}`).toEqual([]);
    return result;
  });
  expect(differingFacts(agreementWithOfficial(experiment, runs))).toEqual(acceptedFacts(experiment.name, 'real'));
}

const isFlood = (step) => step.kind === 'clients' && step.request.clients >= 100;
const overloads = measured.filter(({ experiment: { steps } }) => hasLimits(steps) || allSteps(steps).some(isFlood));
test.concurrent.for(measured.filter((each) => !overloads.includes(each)))(TITLE, slowly, compare);
// One at a time: a flood takes both cores, and on a busy machine an API server is overloaded before it has its limit.
test.for(overloads)(TITLE, slowly, compare);

// simulated.test.ts has the others.
test.concurrent.for(mitigations.filter(({ experiment }) => !canBeSimulated(experimentNamed(experiment))))(
  '--mitigation $name changes a fact of $experiment',
  slowly,
  async ({ name, experiment }, { expect }) => {
    const play = (...flags) => playAlone(experimentNamed(experiment), ['--failures=upstream', '--seed=1', ...flags]);
    const plain = await play();
    expect(problemsOf(plain)).toEqual([]);
    expect(changedFacts(plain, await play(`--mitigation=${name}`))).not.toEqual([]);
  },
);
