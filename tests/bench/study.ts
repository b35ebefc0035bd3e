import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { tarballOf } from '../containers/hosts/releases.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';
import { interleave, printRows } from './figures.ts';

/** Release 0.5.0, the last without studies. */
const PEER_COMMIT = '44011726';
const RUNS = 40;
const REPEATS = 3;
/** Runs that are not counted: they build the bundles and save their compiled code. */
const WARM_UPS = 3;
const TIMEOUT_MS = 20 * 60_000;

/** It has no parameter and a bound, so that both sides can read it. */
const EXPERIMENT = `title: The store is away for a moment
cluster: { failures: upstream }
steps:
  - wait: [1s, 3s]
  - { fault: kill, target: store, for: 2s, name: killed }
  - { until: { writes: acknowledged }, name: written }
expect:
  - { name: pause, from: killed, to: written, atMost: 1m }
`;

const home = testFolder('bench-study');

/** Short simulated runs as one study, beside a shell loop over the release before studies: `npm run bench -- study`. */
export async function run(): Promise<void> {
  mkdirSync(home, { recursive: true });
  try {
    writeFileSync(join(home, 'short.yaml'), EXPERIMENT);
    const peer = process.env.WHERRY_BENCH_RELEASE ?? (await installPeer());
    const study = (count: number) =>
      seconds('"$1" lab run short.yaml --simulate --seeds "$2" -o csv', join(repository, 'wherry'), count);
    const loop = (count: number) =>
      seconds('for seed in $(seq "$2"); do "$1" lab run short.yaml --simulate --seed $seed -o json; done', peer, count);

    for (let count = 0; count < WARM_UPS; count++) {
      await study(2);
      await loop(1);
    }
    const what = `${RUNS} short simulated runs`;
    const { ours, theirs } = await interleave(
      REPEATS,
      what,
      () => study(RUNS),
      () => loop(RUNS),
    );
    printRows([{ what, unit: 's', ours, peer: { name: 'a shell loop over 0.5.0', series: theirs }, goal: '≤ 0.2 ×' }]);
    process.stdout.write(`${availableParallelism()} cores; load average of five minutes: ${loadavg()[1].toFixed(1)}\n`);
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

async function installPeer(): Promise<string> {
  const prefix = join(home, 'peer');
  mkdirSync(prefix);
  await succeed('npm', ['install', '--prefix', prefix, await tarballOf(PEER_COMMIT)], { timeoutMs: TIMEOUT_MS });
  return join(prefix, 'node_modules/.bin/wherry');
}

/** @throws Error if a run fails */
async function seconds(script: string, program: string, count: number): Promise<number> {
  const options = { cwd: home, environment: { WHERRY_HOME: home }, timeoutMs: TIMEOUT_MS };
  const startMs = performance.now();
  await succeed('sh', ['-ec', script, 'sh', program, String(count)], options);
  return (performance.now() - startMs) / 1000;
}
