import { describePart } from './batches.ts';

describePart(2);
