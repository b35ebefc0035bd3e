import { testComparisons } from './comparison-tests.ts';

testComparisons(
  [
    ['extremes', {}],
    ['random-blanks', {}],
  ],
  { timeout: 1_800_000 },
);
