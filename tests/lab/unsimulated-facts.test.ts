import { isOverload } from '../../scripts/measure/records.ts';
import { canBeSimulated } from '../../scripts/measure/simulate.ts';
import { measured, testFacts } from './real-facts.ts';

// floods.test.ts plays the overloads.
testFacts(measured.filter(({ experiment }) => !isOverload(experiment) && !canBeSimulated(experiment)));
