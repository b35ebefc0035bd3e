// npm run robustness [-- <minutes> [<seed>]]: injects one fault after another into clusters under load, until the time
// is over.
import { type Random, seededRandom } from '@wherry/daemon';
import { Experiment } from './experiment.ts';
import { faults } from './faults.ts';
import { FaultyStore } from './faulty-store.ts';

const FAULTS_PER_CLUSTER = 10;
const ANSWERS_MAX = 500;

async function run(seed: number, random: Random): Promise<readonly string[]> {
  const cluster = await FaultyStore.start(random.integer(2) * 2 + 3);
  try {
    const experiment = await Experiment.start(cluster, seed);
    const { traffic } = experiment;
    for (let count = 0; count < FAULTS_PER_CLUSTER; count++) {
      const fault = faults[random.integer(faults.length)];
      process.stdout.write(`  ${fault?.name}\n`);
      await fault?.run(cluster, random, () => traffic.progress(random.integer(ANSWERS_MAX)));
      await traffic.progress(random.integer(ANSWERS_MAX));
      experiment.watch(await cluster.store.client());
    }
    const problems = await experiment.finish();
    process.stdout.write(`  ${traffic.operations.length} operations, ${problems.length} problems\n`);
    return problems;
  } finally {
    await cluster.close();
  }
}

const [minutes = '10', first = '1'] = process.argv.slice(2);
const endMs = performance.now() + Number(minutes) * 60_000;
for (let seed = Number(first); performance.now() < endMs; seed++) {
  process.stdout.write(`seed ${seed}\n`);
  const problems = await run(seed, seededRandom(seed));
  if (problems.length === 0) {
    continue;
  }
  process.stdout.write(`${problems.join('\n')}\n`);
  process.exitCode = 1;
  break;
}
