// As facts.test.ts, on real processes. The experiments mostly wait, so several run side by side.
import { mitigations } from '@wherry/presets';
import { test } from 'vitest';
import { playAlone } from '../../scripts/measure/play.ts';
import {
  agreementWithOfficial,
  differingFacts,
  experimentNamed,
  isOverload,
  playToCompare,
} from '../../scripts/measure/records.ts';
import { recordedResults } from '../../scripts/measure/results-page.ts';
import { canBeSimulated } from '../../scripts/measure/simulate.ts';
import { acceptedFacts } from './differences.ts';
import { changedFacts, problemsOf } from './problems.ts';

/** Three runs of the longest experiment. */
const slowly = { timeout: 3_600_000 };
const measured = recordedResults().filter(({ official }) => official.length > 0);

/** Real processes have no seed that could fix these. A step that waits for one of them still checks it. */
function isLeftToChance({ experiment: { cluster }, agreement }, fact) {
  // The balancer decides which API server has the watch.
  if (cluster.apiservers > 1 && fact.startsWith('a watch ')) return true;
  // Whether a Lease survives depends on which member of the store gets its renewals.
  if (cluster.stores > 1 && /^(scheduler|controller-manager) (exited|listed again)$/.test(fact)) return true;
  return agreement?.unsteady.includes(fact) === true;
}

test.concurrent.for(measured.filter(({ experiment }) => !isOverload(experiment)))(
  '$experiment.name passes, with the facts of the official programs',
  slowly,
  async (recorded, { expect }) => {
    const { experiment } = recorded;
    const counts = (fact) => !isLeftToChance(recorded, fact);
    const play = async (seed) => {
      const result = await playAlone(experiment, ['--failures=upstream', `--seed=${seed}`]);
      expect(problemsOf(result), `seed ${seed}`).toEqual([]);
      return result;
    };

    const runs = await playToCompare(experiment, play, counts);
    expect(differingFacts(agreementWithOfficial(experiment, runs)).filter(counts)).toEqual(
      acceptedFacts(experiment.name, 'real'),
    );
  },
);

// The facts of an overload are compared only in the simulation. These cannot run there, and each takes all cores.
test.for(measured.filter(({ experiment }) => isOverload(experiment) && !canBeSimulated(experiment)))(
  '$experiment.name passes',
  slowly,
  async ({ experiment }, { expect }) => {
    expect(problemsOf(await playAlone(experiment, ['--failures=upstream', '--seed=1']))).toEqual([]);
  },
);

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
