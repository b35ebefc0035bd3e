// As facts.test.ts, on real processes. The experiments mostly wait, so several run side by side.
import { test } from 'vitest';
import { playAlone } from '../../scripts/measure/play.ts';
import { agreementWithOfficial, differingFacts, playToCompare } from '../../scripts/measure/records.ts';
import { recordedResults } from '../../scripts/measure/results-page.ts';
import { acceptedFacts } from './differences.ts';
import { problemsOf } from './problems.ts';

/** Three runs of the longest experiment. */
export const slowly = { timeout: 3_600_000 };
export const measured = recordedResults().filter(({ official }) => official.length > 0);

/** Real processes have no seed that could fix these. A step that waits for one of them still checks it. */
export function isLeftToChance({ experiment: { cluster }, agreement }, fact) {
  // The balancer decides which API server has the watch.
  if (cluster.apiservers > 1 && fact.startsWith('a watch ')) {
    return true;
  }
  // Whether a Lease survives depends on which member of the store gets its renewals.
  if (cluster.stores > 1 && /^(scheduler|controller-manager) (exited|listed again)$/.test(fact)) {
    return true;
  }
  return agreement?.unsteady.includes(fact) === true;
}

export function testFacts(chosen): void {
  test.concurrent.for(chosen)(
    '$experiment.name passes, with the facts of the official programs',
    slowly,
    async (recorded, { expect }) => {
      const { experiment } = recorded;
      const counts = (fact) => !isLeftToChance(recorded, fact);
      const play = async (seed) => {
        const result = await playAlone(experiment, [`--seed=${seed}`]);
        expect(problemsOf(result), `seed ${seed}`).toEqual([]);
        return result;
      };

      const runs = await playToCompare(experiment, play, counts);
      expect(differingFacts(agreementWithOfficial(experiment, runs)).filter(counts)).toEqual(
        acceptedFacts(experiment.name, 'real'),
      );
    },
  );
}
