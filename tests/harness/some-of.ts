import { sha256 } from '@wherry/formats';
import { testSeed } from './seed.ts';

/** Whether the suites that sample their cases play all of them. That takes many hours. */
export const playsAllCases = process.env.WHERRY_TEST_CASES === 'all';

/** The run's seed chooses so many of these cases. They keep their order. */
export function someOf<T>(cases: readonly T[], count: number): readonly T[] {
  if (playsAllCases) {
    return cases;
  }
  const rankOf = (index: number): number => sha256(`${testSeed()} ${index}`).readUInt32BE();
  const chosen = [...cases.keys()].sort((a, b) => rankOf(a) - rankOf(b)).slice(0, count);
  return cases.filter((_, index) => chosen.includes(index));
}
