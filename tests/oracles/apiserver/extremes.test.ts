import { testComparisons } from './comparison-tests.ts';

await testComparisons(
  [
    ['extremes', {}],
    ['random-blanks', {}],
  ],
  { timeout: 1_800_000 },
);
