import { describeSeeds } from './batches.ts';

describeSeeds(1, 50);
