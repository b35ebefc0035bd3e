import { seededRandom } from '@wherry/daemon';
import { afterEach, describe, expect, it } from 'vitest';
import { testSeed } from '../../harness/seed.ts';
import { Experiment } from './experiment.ts';
import { faults } from './faults.ts';
import { FaultyStore } from './faulty-store.ts';

let cluster: FaultyStore | undefined;
afterEach(async () => {
  await cluster?.close();
  cluster = undefined;
});

/** Requests answered while a fault lasts, and after it. */
const ANSWERS = 100;

describe('the store is linearizable while', () => {
  it.each([
    [3, faults.slice(0, 3)],
    [5, faults.slice(3)],
  ])('of %i members some are killed, paused and cut off', async (members, planned) => {
    cluster = await FaultyStore.start(members);
    const experiment = await Experiment.start(cluster, testSeed() + members);
    const { traffic } = experiment;
    for (const fault of planned) {
      await traffic.progress(ANSWERS);
      await fault.run(cluster, seededRandom(testSeed() + members), () => traffic.progress(ANSWERS));
      experiment.watch(await cluster.store.client());
    }
    await traffic.progress(ANSWERS);
    expect(await experiment.finish()).toEqual([]);
    process.stdout.write(`${members} members: ${traffic.operations.length} operations\n`);
  });
});
