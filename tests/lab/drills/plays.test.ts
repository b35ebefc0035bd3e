// Plays every drill on both sides. `-t 'wherry.*new-disk'` chooses some. The run's seed chooses variant and machine, and
// WHERRY_TEST_DRILL_VARIANTS=all plays every variant. Each drill goes on from the last one's cluster, if that was solved.
import { afterAll, beforeAll, describe, test } from 'vitest';
import { allDrills } from '../../../packages/cli/src/drills/catalog.ts';
import { TestMachines } from '../../containers/machines/test-machines.ts';
import { repository } from '../../harness/repository.ts';
import { testSeed } from '../../harness/seed.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { play } from './play.ts';

const playsAllVariants = process.env.WHERRY_TEST_DRILL_VARIANTS === 'all';
const drills = allDrills({ root: repository });

// An upgrade goes from the official programs to Wherry, so it is played once.
describe.each([
  ['wherry', 'none', false],
  ['official', 'all', false],
  ['upgrade', 'none', true],
])('%s', (side, official, isUpgrade) => {
  const plays = drills
    .filter(({ size }) => (size.upgradable ?? false) === isUpgrade)
    .flatMap(({ name, variantCount }) =>
      Array.from({ length: playsAllVariants ? variantCount : 1 }, (_, index) => [name, testSeed() + index] as const),
    );
  const machines = new TestMachines('challenge', testFolder(`drills-${side}`));
  beforeAll(() => machines.remove());
  afterAll(() => machines.remove());

  test.each(plays)('%s --seed %d', (name, seed) => play(machines, name, seed, `--reuse --official ${official}`));
});
