import { setTimeout as sleep } from 'node:timers/promises';
import type { Row } from '../figures.ts';
import { cpuSeconds, daemonPids, memoryOf } from './processes.ts';
import { benchCluster, withCluster } from './session.ts';

/** Time until startup garbage is collected and idle client connections are closed. */
const SETTLE_MS = 70_000;
const IDLE_MS = 30_000;

const controlPlane = ['store', 'apiserver', 'scheduler', 'controller-manager'];
const threeOfEach = ['--stores', '3', '--apiservers', '3', '--schedulers', '3', '--controller-managers', '3'];

/** Idle CPU and memory with one and with three of each daemon, and for an empty node. */
export async function idle(): Promise<readonly Row[]> {
  const rows: Row[] = [];
  const one = await idleFigures('idle', ['--nodes', '0'], controlPlane);
  rows.push(
    {
      number: '18',
      what: 'idle memory of one of each, PSS (official four: 479)',
      unit: 'MB',
      ours: [one.pssMb],
      goal: '≤ 260',
    },
    { number: '18', what: 'the same as RSS, Node.js counted four times', unit: 'MB', ours: [one.rssMb], goal: '' },
    {
      number: '24',
      what: 'idle CPU of one of each (official four: 2.8)',
      unit: '%',
      ours: one.cpuPercent,
      goal: '≤ 1.5',
    },
  );
  const three = await idleFigures('idle', ['--nodes', '0', ...threeOfEach], [...controlPlane, 'balancer']);
  rows.push({
    number: '24',
    what: 'idle CPU of three of each, balancer',
    unit: '%',
    ours: three.cpuPercent,
    goal: '≤ 4',
  });
  const node = await idleFigures('idle', ['--nodes', '1', '--runtime', 'docker'], ['kubelet', 'proxy']);
  rows.push(
    {
      number: '18',
      what: 'idle memory of a node (kubelet, proxy), PSS',
      unit: 'MB',
      ours: [node.pssMb],
      goal: '≤ 110',
    },
    { number: '18', what: 'the same as RSS', unit: 'MB', ours: [node.rssMb], goal: '' },
  );
  return rows;
}

interface IdleFigures {
  readonly rssMb: number;
  readonly pssMb: number;
  readonly cpuPercent: readonly number[];
}

function idleFigures(name: string, flags: readonly string[], kinds: readonly string[]): Promise<IdleFigures> {
  return withCluster(benchCluster(name, { nodes: Number(flags[1]), flags: flags.slice(2) }), async ({ cluster }) => {
    await sleep(SETTLE_MS);
    const pids = daemonPids(cluster, kinds);
    const cpuPercent: number[] = [];
    for (let repeat = 0; repeat < 3; repeat++) {
      const before = cpuSeconds(pids);
      await sleep(IDLE_MS);
      cpuPercent.push(((cpuSeconds(pids) - before) / (IDLE_MS / 1000)) * 100);
    }
    process.stderr.write(`  ${name}: ${pids.length} processes\n`);
    return { ...memoryOf(pids), cpuPercent };
  });
}
