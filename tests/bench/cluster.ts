import { idle } from './cluster/control-plane.ts';
import { loadSleeper } from './cluster/images.ts';
import { rollingUpdate } from './cluster/rolling-update.ts';
import { benchCluster } from './cluster/session.ts';
import { deployments } from './cluster/starts.ts';
import { removeSwarm, Swarm } from './cluster/swarm.ts';
import { workerLoss } from './cluster/worker-loss.ts';
import { printRows, type Row } from './figures.ts';

interface Part {
  readonly rows: readonly string[];
  readonly needsSwarm: boolean;
  measure(swarm: Swarm): Promise<readonly Row[]>;
}

const parts: readonly Part[] = [
  { rows: ['3', '4', '5'], needsSwarm: true, measure: deployments },
  { rows: ['22'], needsSwarm: true, measure: rollingUpdate },
  { rows: ['23'], needsSwarm: false, measure: workerLoss },
  { rows: ['18', '24'], needsSwarm: false, measure: idle },
];

/**
 * Benchmarks on real processes and containers: `npm run bench -- cluster`, or
 * for some rows, `npm run bench -- cluster 3 22`. Available peers are measured in interleaved runs; figures of others
 * are quoted.
 */
export async function run(wanted: readonly string[]): Promise<void> {
  const chosen = parts.filter(({ rows }) => wanted.length === 0 || rows.some((row) => wanted.includes(row)));
  const measured: Row[] = [];
  try {
    for (const { rows, needsSwarm, measure } of chosen) {
      process.stderr.write(`row ${rows.join(', ')}\n`);
      const swarm = new Swarm();
      if (needsSwarm) {
        await benchCluster('engine').wherryOk(['engine', 'start']);
        await swarm.start();
        await loadSleeper(swarm.docker);
      }
      measured.push(...(await measure(swarm)));
    }
  } finally {
    await removeSwarm();
    printRows(measured);
  }
}
