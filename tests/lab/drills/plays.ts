// The run's seed chooses the drills, and the variant and machine of each. WHERRY_TEST_CASES=all plays every drill, and
// WHERRY_TEST_DRILL_VARIANTS=all every variant. Each drill goes on from the last one's cluster, if that was solved.
import { afterAll, beforeAll, test } from 'vitest';
import { allDrills } from '../../../packages/cli/src/drills/catalog.ts';
import { TestMachines } from '../../containers/machines/test-machines.ts';
import { repository } from '../../harness/repository.ts';
import { testSeed } from '../../harness/seed.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { play } from './play.ts';

const playsAllVariants = process.env.WHERRY_TEST_DRILL_VARIANTS === 'all';

/** By the cluster that they need. An upgrade goes from the official programs to Wherry, so it has only one side. */
export const drills = Object.groupBy(allDrills({ root: repository }), ({ size }) => {
  if (size.upgradable) {
    return 'upgrades';
  }
  return size.controlPlanes > 1 ? 'replicated' : 'single';
});

export function testDrills(chosen, official: 'none' | 'all'): void {
  const plays = chosen.flatMap(({ name, variantCount }) =>
    Array.from({ length: playsAllVariants ? variantCount : 1 }, (_, index) => [name, testSeed() + index] as const),
  );
  const machines = new TestMachines('challenge', testFolder('drills'));
  machines.isBrokenOnPurpose = true;
  beforeAll(() => machines.remove());
  afterAll(() => machines.remove());

  test.each(plays)('%s --seed %d', (name, seed) => play(machines, name, seed, `--reuse --official ${official}`));
}
