import { testComparisons } from './comparison-tests.ts';

testComparisons([
  ['extremes', {}],
  ['random-blanks', {}],
]);
