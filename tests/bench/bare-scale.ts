import { parseArgs } from 'node:util';
import { BareCluster } from './bare/cluster.ts';
import { usageOf } from './cluster/processes.ts';
import { printRows } from './figures.ts';

const options = {
  nodes: { type: 'string', default: '1000' },
  pods: { type: 'string', default: '30000' },
  /** Three stores, two API servers and a balancer, as `scale --kill` has. */
  replicated: { type: 'boolean', default: false },
  repeats: { type: 'string', default: '3' },
} as const;

/** The writes and watch events of `scale` in programs that do nothing else: `npm run bench -- bare-scale`. */
export async function run(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options });
  const count = (name: 'nodes' | 'pods' | 'repeats'): number => {
    if (!/^[1-9]\d*$/.test(values[name])) throw new Error(`--${name} takes a number above 0`);
    return Number(values[name]);
  };
  const runs: Awaited<ReturnType<typeof measure>>[] = [];
  while (runs.length < count('repeats')) runs.push(await measure(count('nodes'), count('pods'), values.replicated));
  const row = (what: string, unit: string, name: keyof (typeof runs)[0]) => ({
    what,
    unit,
    ours: runs.map((figures) => figures[name]),
    goal: '',
  });
  printRows([
    row('from nothing to all pods Ready', 's', 'seconds'),
    row('CPU for each pod, all daemons', 'ms', 'cpuMs'),
    row('latest renewal of a lease, after it was due', 'ms', 'renewalMsMax'),
  ]);
}

async function measure(nodes: number, pods: number, isReplicated: boolean) {
  await using cluster = await BareCluster.prepare();
  const startMs = performance.now();
  await cluster.start({ nodes, pods, isReplicated });
  const { renewalMsMax } = await cluster.fill();
  const seconds = (performance.now() - startMs) / 1000;
  let cpuMs = 0;
  for (const { role, child } of cluster.daemons) {
    const usage = usageOf(child.pid ?? 0);
    if (usage === undefined) throw new Error(`The bare ${role} has ended`);
    cpuMs += (usage.cpuSeconds * 1000) / pods;
  }
  return { seconds, cpuMs, renewalMsMax };
}
