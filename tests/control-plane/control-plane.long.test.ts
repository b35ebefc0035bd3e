import { expect, it } from 'vitest';
import type { Hunt } from './bugs.ts';
import { resultsOf, testSeeds } from './seeds.ts';

/** The number of bugs in `bugs.ts`. */
const BUG_COUNT = 8;

testSeeds(16);

it('the checkers find every injected bug', async () => {
  const hunts = await resultsOf<Hunt>(Array.from({ length: BUG_COUNT }, (_, mistake) => ({ mistake })));
  expect(hunts.filter(({ failure }) => failure === undefined)).toEqual([]);
});
