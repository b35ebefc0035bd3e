import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { addAbortSignal } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { DaemonRecord } from '../../../packages/cli/src/daemons/records.ts';
import type { Cluster } from '../../harness/cluster.ts';
import { Http2Client } from '../../harness/http2-client.ts';
import { memoryOf, type Usage, usageOf } from '../processes.ts';

const CONTROL_PLANE = /^(store|apiserver|scheduler|controller-manager)-/;
const METRICS_MS_MAX = 30_000;

/** The daemons' usage at one moment, by their names. */
export interface Sample {
  readonly atMs: number;
  readonly usage: ReadonlyMap<string, Usage>;
  readonly rssMb: number;
  readonly controlPlaneMb: number;
}

/** Observes the daemons of a cluster from outside. One that ends keeps its CPU time and has no memory. */
export class Daemons {
  /** The greatest RSS that `sample` has seen. */
  readonly peak = { rssMb: 0, controlPlaneMb: 0, each: new Map<string, number>() };
  /** Those that ended without `kill`. */
  readonly crashed = new Set<string>();
  readonly #cluster: Cluster;
  readonly #running: Set<DaemonRecord>;
  readonly #usage = new Map<string, Usage>();

  constructor(cluster: Cluster) {
    const folder = cluster.path('run');
    const files = readdirSync(folder).filter((file) => file.endsWith('.json'));
    this.#running = new Set(files.map((file) => JSON.parse(readFileSync(join(folder, file), 'utf8'))));
    this.#cluster = cluster;
  }

  sample(): Sample {
    let rssMb = 0;
    let controlPlaneMb = 0;
    for (const record of this.#running) {
      const { name } = record.spec;
      const usage = usageOf(record.process.pid);
      if (usage === undefined) {
        this.crashed.add(name);
        this.#ended(record);
        continue;
      }
      this.#usage.set(name, usage);
      this.peak.each.set(name, Math.max(usage.rssMb, this.peak.each.get(name) ?? 0));
      rssMb += usage.rssMb;
      if (CONTROL_PLANE.test(name)) {
        controlPlaneMb += usage.rssMb;
      }
    }
    this.peak.rssMb = Math.max(this.peak.rssMb, rssMb);
    this.peak.controlPlaneMb = Math.max(this.peak.controlPlaneMb, controlPlaneMb);
    return { atMs: performance.now(), usage: new Map(this.#usage), rssMb, controlPlaneMb };
  }

  /** The memory of the control plane with shared pages counted once. Too slow for `sample`. */
  controlPlanePssMb(): number {
    const records = [...this.#running].filter(({ spec }) => CONTROL_PLANE.test(spec.name));
    return memoryOf(records.map(({ process }) => process.pid)).pssMb;
  }

  /** The metrics of each running daemon of a kind, by its name. Asks each directly, not through the balancer. */
  async metrics(kind: 'apiserver' | 'store' | 'balancer'): Promise<ReadonlyMap<string, string>> {
    const chosen = [...this.#running].filter(({ spec }) => spec.kind === kind);
    return new Map(await Promise.all(chosen.map(async ({ spec }) => [spec.name, await this.#scrape(spec)] as const)));
  }

  kill(name: string): void {
    const record = [...this.#running].find(({ spec }) => spec.name === name);
    if (record === undefined) {
      throw new Error(`Cannot kill "${name}": it does not run`);
    }
    process.kill(record.process.pid, 'SIGKILL');
    this.#ended(record);
  }

  #ended(record: DaemonRecord): void {
    this.#running.delete(record);
    this.#usage.set(record.spec.name, { cpuSeconds: this.#usage.get(record.spec.name)?.cpuSeconds ?? 0, rssMb: 0 });
  }

  async #scrape({ probe: { scheme, host, port } }: DaemonRecord['spec']): Promise<string> {
    const server = `${scheme}://${host}:${port}`;
    const signal = AbortSignal.timeout(METRICS_MS_MAX);
    if (scheme === 'http') {
      return (await fetch(`${server}/metrics`, { signal })).text();
    }
    const client = await Http2Client.open({ ...this.#cluster.credentials(), server });
    return text(addAbortSignal(signal, client.stream('GET', '/metrics'))).finally(() => client.close());
  }
}

/** The sum of a metric's series that have all these labels, given as `name="value"`. */
export function total(texts: Iterable<string>, metric: string, ...labels: readonly string[]): number {
  return [...texts]
    .flatMap((metrics) => metrics.match(new RegExp(`^${metric}[{ ].*`, 'gm')) ?? [])
    .filter((line) => labels.every((label) => line.includes(`{${label}`) || line.includes(`,${label}`)))
    .reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' '))), 0);
}
