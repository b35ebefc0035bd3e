import { parseArgs } from 'node:util';
import type { ApiClient } from '@wherry/client';
import { printRows, type Row } from './figures.ts';
import { Daemons, type Sample, total } from './scale/daemons.ts';
import { Leases } from './scale/leases.ts';
import { monitor, usageTable } from './scale/monitor.ts';
import { callsOf, serviceLevels } from './scale/service-levels.ts';
import { Workload } from './scale/workload.ts';
import { benchCluster, withCluster } from './session.ts';

const PORT = 36_551;
/** 100 pods, the fewest that have a 99th percentile. */
const STARTS_SECONDS = 20;
/** Longer than the 50 s after which a silent node is NotReady. */
const AFTER_KILL_SECONDS = 60;
/** The goals of 900 MB at 30,000 pods, and of 8 GB, in MiB. */
const CONTROL_PLANE_GOAL = '≤ 858';
const PEAK_GOAL = '≤ 7,629';
/** The time for the last requests of a run that has ended. */
const CLOSING_MS_MAX = 10_000;

const options = {
  nodes: { type: 'string', default: '1000' },
  pods: { type: 'string', default: '30000' },
  /** The first stage, with which the cost per pod is compared. */
  first: { type: 'string', default: '15000' },
  /** Three stores and two API servers; at the end the store's leader and the busier API server are killed. */
  kill: { type: 'boolean', default: false },
  /** After this time the run ends, and prints what it has. */
  minutes: { type: 'string', default: '20' },
} as const;

/**
 * Fills a cluster of hollow nodes with pods, and checks time, memory, upstream's service levels and leases.
 * `npm run bench -- scale --nodes 5000 --pods 150000 [--kill] [--minutes 20]`
 */
export async function run(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options });
  const signal = endOfRun(Number(values.minutes));
  const flags = ['--hollow-nodes', values.nodes, ...(values.kill ? ['--stores', '3', '--apiservers', '2'] : [])];
  const cluster = benchCluster('scale', { nodes: 0, port: PORT, flags, signal });
  const startMs = performance.now();
  await withCluster(cluster, async ({ client }) => {
    const scale = new ScaleRun(client, new Daemons(cluster), signal);
    scale.add(`from nothing to ${values.nodes} Ready nodes`, (performance.now() - startMs) / 1000, 's');
    await scale.run(startMs, Number(values.first), Number(values.pods), values.kill);
  });
}

/** Aborts at the time limit, on a signal, and when `npm run` was ended, which passes no signal on. */
function endOfRun(minutes: number): AbortSignal {
  const end = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM']) {
    process.on(name, () => end.abort(new Error(name)));
  }
  setTimeout(() => end.abort(new Error(`the limit of ${minutes} minutes`)), minutes * 60_000).unref();
  const parent = process.ppid;
  setInterval(() => process.ppid !== parent && end.abort(new Error('the end of its parent')), 500).unref();
  return end.signal;
}

class ScaleRun {
  readonly #rows: Row[] = [];
  readonly #daemons: Daemons;
  readonly #leases: Leases;
  readonly #workload: Workload;
  readonly #signal: AbortSignal;

  constructor(client: ApiClient, daemons: Daemons, signal: AbortSignal) {
    this.#daemons = daemons;
    this.#leases = new Leases(client);
    this.#workload = new Workload(client, signal);
    this.#signal = signal;
  }

  add(what: string, value: number, unit: string, goal = ''): void {
    this.#rows.push({ what, ours: [value], unit, goal });
  }

  async run(startMs: number, first: number, pods: number, kills: boolean): Promise<void> {
    const done = new AbortController();
    const monitoring = monitor(this.#daemons, this.#leases, this.#workload, done.signal);
    const empty = this.#daemons.sample();
    try {
      for (const namespace of ['starts', 'after-kill']) {
        await this.#workload.addNamespace(namespace);
      }
      await this.#leases.sample(this.#signal);
      const calls = await this.#calls();
      try {
        await this.#fill(empty, first, pods);
        this.add('converged, from nothing', (performance.now() - startMs) / 1000, 's', '≤ 900');
        await this.#starts('starts', STARTS_SECONDS, 'pod startup in the full cluster', '≤ 5,000');
      } finally {
        print(`API calls:\n${serviceLevels(calls, await this.#calls())}`);
      }
      if (kills) {
        await this.#kill();
      }
    } catch (error) {
      if (!this.#signal.aborted) {
        throw error;
      }
      print(`Ended early, by ${this.#signal.reason.message}`);
      process.exitCode = 1;
    } finally {
      done.abort();
      await this.#close().finally(() => printRows(this.#rows));
      await monitoring;
    }
  }

  async #fill(empty: Sample, first: number, pods: number): Promise<void> {
    let early: ReturnType<typeof perPod> | undefined;
    for (const count of first < pods ? [first, pods] : [pods]) {
      try {
        await this.#workload.growTo(count);
      } finally {
        const { ready } = this.#workload;
        const now = this.#daemons.sample();
        const cost = perPod(empty, now, ready);
        const seconds = (now.atMs - empty.atMs) / 1000;
        print(`${ready} pods Ready after ${seconds.toFixed(0)} s:\n${usageTable(this.#daemons, empty, now, ready)}`);
        this.add(`pods Ready after ${seconds.toFixed(0)} s`, ready, '', `≥ ${count}`);
        this.add('  RSS of the control plane', now.controlPlaneMb, 'MiB', count === 30_000 ? CONTROL_PLANE_GOAL : '');
        this.add('  its PSS', this.#daemons.controlPlanePssMb(), 'MiB');
        for (const [index, { what, value, unit }] of cost.entries()) {
          const peer = early && { peer: { name: `at ${first}:`, series: [early[index]?.value ?? Number.NaN] } };
          this.#rows.push({ what, unit, ours: [value], goal: early ? '≤ 1.5 ×' : '', ...peer });
        }
        early = cost;
      }
    }
  }

  async #starts(namespace: string, seconds: number, what: string, goal: string): Promise<void> {
    const sorted = (await this.#workload.timeStarts(namespace, seconds)).toSorted((a, b) => a - b);
    const at = (share: number) => sorted[Math.ceil(sorted.length * share) - 1] ?? Number.NaN;
    this.add(`${what}, p99`, at(0.99), 'ms', goal);
    this.add('  median', at(0.5), 'ms');
    this.add(`  not Ready, of ${sorted.length}`, sorted.filter((ms) => !Number.isFinite(ms)).length, '', '≤ 0');
  }

  async #kill(): Promise<void> {
    const most = async (kind: 'store' | 'apiserver', metric: string) => {
      const values = [...(await this.#daemons.metrics(kind))].map(([name, text]) => ({
        name,
        value: total([text], metric),
      }));
      return values.reduce((a, b) => (b.value > a.value ? b : a)).name;
    };
    await this.#addFailovers();
    const names = [await most('store', 'etcd_server_is_leader'), await most('apiserver', 'apiserver_request_total')];
    for (const name of names) {
      this.#daemons.kill(name);
    }
    print(`Killed ${names.join(' and ')}`);
    await this.#starts('after-kill', AFTER_KILL_SECONDS, `pod startup after killing ${names.join(' and ')}`, '');
  }

  async #addFailovers(): Promise<void> {
    const [store = ''] = (await this.#daemons.metrics('store')).values();
    const balancer = (await this.#daemons.metrics('balancer')).values();
    this.add(
      'leaders that the store had before the kills',
      total([store], 'etcd_server_leader_changes_seen_total'),
      '',
    );
    this.add(
      'connections that the balancer cut before',
      total(balancer, 'wherry_balancer_streams_ended_total'),
      '',
      '≤ 0',
    );
  }

  async #close(): Promise<void> {
    const { peak, crashed } = this.#daemons;
    const leases = this.#leases;
    const { user, system } = process.cpuUsage();
    this.add('peak RSS of all daemons', peak.rssMb, 'MiB', PEAK_GOAL);
    this.add('  of the control plane', peak.controlPlaneMb, 'MiB');
    this.add(`daemons that ended by themselves ${[...crashed].join(', ')}`, crashed.size, '', '≤ 0');
    this.add('CPU of this benchmark', (user + system) / 1e6, 's');
    this.add('  its repeated requests', this.#workload.retries, '');
    const signal = AbortSignal.timeout(CLOSING_MS_MAX);
    try {
      await leases.sample(signal);
      this.add('nodes that were NotReady', await leases.nodesNotReady(signal), '', '≤ 0');
    } finally {
      this.add('leases seen expired', leases.expired.size, '', '≤ 0');
      this.add('  oldest renewal seen, of a node', leases.oldestMs.node / 1000, 's');
      this.add('  of a leader', leases.oldestMs.leader / 1000, 's');
      this.add('changes of the leading scheduler or controller-manager', leases.transitions, '', '≤ 0');
    }
  }

  async #calls() {
    return callsOf([...(await this.#daemons.metrics('apiserver')).values()].join('\n'));
  }
}

/** What each pod has cost since the cluster had only nodes. */
function perPod(empty: Sample, now: Sample, pods: number) {
  return [
    { what: '  time for each pod', value: (now.atMs - empty.atMs) / pods, unit: 'ms' },
    { what: '  RSS that each pod adds, all daemons', value: ((now.rssMb - empty.rssMb) * 1024) / pods, unit: 'KiB' },
  ];
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
