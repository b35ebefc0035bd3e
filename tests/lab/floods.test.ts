import { test } from 'vitest';
import { playAlone } from '../../scripts/measure/play.ts';
import { isOverload } from '../../scripts/measure/records.ts';
import { canBeSimulated } from '../../scripts/measure/simulate.ts';
import { problemsOf } from './problems.ts';
import { measured, slowly } from './real-facts.ts';

// The facts of an overload are compared only in the simulation. These cannot run there, and each takes all cores.
test.for(measured.filter(({ experiment }) => isOverload(experiment) && !canBeSimulated(experiment)))(
  '$experiment.name passes',
  slowly,
  async ({ experiment }, { expect }) => {
    expect(problemsOf(await playAlone(experiment, ['--seed=1']))).toEqual([]);
  },
);
