import { rmSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '../../packages/cli/src/library/index.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';
import { printRows, type Row } from './figures.ts';
import { cpuSeconds, memoryOf } from './processes.ts';

const REPEATS = 3;
/** Runs that are not counted: they build the bundles and save their compiled code. */
const WARM_UPS = 3;
const MINUTE_MS = 60_000;

const home = testFolder('bench-simulation');
const parts = { start, idle, 'node-dies': nodeDies, hollow };

/** Virtual time beside real processes: `npm run bench -- simulation [start] [idle] [node-dies] [hollow]`. */
export async function run(wanted: readonly string[]): Promise<void> {
  const unknown = wanted.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) {
    throw new Error(`Unknown part "${unknown}": there are ${Object.keys(parts).join(', ')}`);
  }
  process.env.WHERRY_HOME = home;
  const rows: Row[] = [];
  try {
    for (const [name, measure] of Object.entries(parts)) {
      if (wanted.length === 0 || wanted.includes(name)) {
        rows.push(...(await measure()));
      }
    }
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
  printRows(rows);
  process.stdout.write(`Load average of five minutes: ${loadavg()[1].toFixed(1)}\n`);
}

async function repeated<T>(count: number, measure: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  while (results.length < count) {
    results.push(await measure());
  }
  return results;
}

/** The supervisor, which holds a simulated cluster, and the daemons of a real one: all have its name in a flag. */
async function pidsOf({ name }: { readonly name: string }): Promise<number[]> {
  return (await succeed('pgrep', ['--full', name])).trim().split('\n').map(Number);
}

async function start(): Promise<readonly Row[]> {
  const once = async (options) => {
    const startMs = performance.now();
    await using cluster = await startCluster(options);
    const ms = performance.now() - startMs;
    const pids = await pidsOf(cluster);
    return { ms, cpuMs: 1000 * cpuSeconds(pids), mb: memoryOf(pids).rssMb };
  };
  const both = async () => ({ virtual: await once({ clock: 'virtual' }), real: await once({}) });
  const runs = (await repeated(WARM_UPS + REPEATS, both)).slice(WARM_UPS);
  const row = (what: string, field: string, unit: string, goal: string): Row => ({
    what: `\`startCluster({ clock: 'virtual' })\`, ${what}`,
    unit,
    ours: runs.map(({ virtual }) => virtual[field]),
    peer: { name: 'real processes', series: runs.map(({ real }) => real[field]) },
    goal,
  });
  return [row('time', 'ms', 'ms', '≤ 1,000'), row('CPU', 'cpuMs', 'ms', ''), row('RSS', 'mb', 'MiB', '≤ 143')];
}

/** The CPU seconds of a cluster without pods in `durationMs`, after it has had a minute to come to rest. */
async function idleSeconds(options, durationMs: number): Promise<number> {
  await using cluster = await startCluster(options);
  const pass = options.clock === 'virtual' ? cluster.advance : sleep;
  await pass(MINUTE_MS);
  const pids = await pidsOf(cluster);
  const before = cpuSeconds(pids);
  await pass(durationMs);
  return cpuSeconds(pids) - before;
}

async function idle(): Promise<readonly Row[]> {
  const hour = (options) => repeated(REPEATS, () => idleSeconds({ clock: 'virtual', ...options }, 60 * MINUTE_MS));
  const peer = { name: 'real processes, a minute × 60', series: [60 * (await idleSeconds({}, MINUTE_MS))] };
  return [
    { what: 'an idle hour, CPU', unit: 's', ours: await hour({}), peer, goal: '≤ 3' },
    { what: 'the same with three nodes', unit: 's', ours: await hour({ nodes: 3 }), goal: '≤ 3' },
  ];
}

/** On real processes its timers alone take six minutes. */
async function nodeDies(): Promise<readonly Row[]> {
  const command = [join(repository, 'wherry'), 'lab', 'run', 'node-dies', '--simulate'];
  const once = async () => {
    const timed = 'TIMEFORMAT="%R %U %S"; { time "$@" >/dev/null; } 2>&1';
    const output = await succeed('bash', ['-c', timed, 'bash', ...command], { timeoutMs: 600_000 });
    const [seconds, user, system] = output.trim().split(/\s/).slice(-3).map(Number);
    return { seconds, cpu: user + system };
  };
  const runs = (await repeated(WARM_UPS + REPEATS, once)).slice(WARM_UPS);
  const what = '`wherry lab run node-dies --simulate`';
  return [
    { what: `${what}, time`, unit: 's', ours: runs.map(({ seconds }) => seconds), goal: '≤ 3' },
    { what: `${what}, CPU`, unit: 's', ours: runs.map(({ cpu }) => cpu), goal: '' },
  ];
}

/** Nearly all of it is for the renewals of Leases. */
async function hollow(): Promise<readonly Row[]> {
  const ours = [await idleSeconds({ hollowNodes: 1000 }, MINUTE_MS)];
  return [{ what: 'an idle minute of 1,000 hollow nodes on real processes, CPU', unit: 's', ours, goal: '' }];
}
