import { isOverload } from '../../scripts/measure/records.ts';
import { canBeSimulated } from '../../scripts/measure/simulate.ts';
import { someOf } from '../harness/some-of.ts';
import { measured, testFacts } from './real-facts.ts';

// facts.test.ts plays all of these in the simulation.
const simulated = measured.filter(({ experiment }) => !isOverload(experiment) && canBeSimulated(experiment));
testFacts(someOf(simulated, 6));
