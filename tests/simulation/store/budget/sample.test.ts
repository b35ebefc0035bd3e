import { testSeed } from '../../../harness/seed.ts';
import { describeSeeds } from './batches.ts';

describeSeeds(testSeed(), 50);
