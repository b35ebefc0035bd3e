import type { ChildProcess } from 'node:child_process';
import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { type ApiClient, createClient } from '@wherry/client';
import { killChild, spawnChild } from '../../harness/child-process.ts';
import type { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { Http2Client } from '../../harness/http2-client.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { cpuSeconds, usageOf } from '../processes.ts';
import { benchCluster } from '../session.ts';
import { type Command, commandOf, DAEMONS, type Daemon, originalOf, withoutAudit } from './commands.ts';

/** For each variant, a daemon's command, given that of `wherry up`. */
const makes = {
  wherry: (_, ours) => ours,
  'other-checkout': (_, theirs) => theirs,
  unaudited: (_, ours) => withoutAudit(ours),
  'on-etcd': (daemon, ours) => (daemon === 'store' ? originalOf(daemon, ours) : ours),
  official: originalOf,
} satisfies Record<string, (daemon: Daemon, ours: Command) => Command | Promise<Command>>;
export type Make = keyof typeof makes;

/**
 * One of each daemon, Wherry's or the official ones, with the certificates and flags of `wherry up`. Only daemons that
 * a benchmark starts run, so that both sides of a comparison have the same background load.
 */
export class MeasuredDaemons implements AsyncDisposable {
  readonly make: Make;
  /** The administrator's client. */
  readonly client: ApiClient;
  readonly #cluster: Cluster;
  readonly #commands: ReadonlyMap<Daemon, Command>;
  readonly #running = new Map<Daemon, ChildProcess>();

  static async prepare(make: Make): Promise<MeasuredDaemons> {
    const [port = 0] = await freePorts(1);
    const checkout = make === 'other-checkout' ? process.env.WHERRY_BENCH_CHECKOUT : undefined;
    const cluster = benchCluster(make, { nodes: 0, port, checkout });
    const commands = new Map<Daemon, Command>();
    try {
      await cluster.up();
      for (const daemon of DAEMONS) {
        commands.set(daemon, await makes[make](daemon, commandOf(cluster, daemon)));
      }
    } finally {
      await cluster.wherryOk(['down']);
    }
    return new MeasuredDaemons(make, cluster, commands);
  }

  private constructor(make: Make, cluster: Cluster, commands: ReadonlyMap<Daemon, Command>) {
    this.make = make;
    this.#cluster = cluster;
    this.#commands = commands;
    this.client = createClient(cluster.credentials());
  }

  /** Stops all daemons and deletes the stored data. */
  async empty(): Promise<void> {
    for (const daemon of DAEMONS.toReversed()) {
      await this.kill(daemon);
    }
    rmSync(this.#cluster.path('data/store-1'), { recursive: true, force: true });
  }

  /** Starts a new store and API server, with the ServiceAccount that pods need. */
  async serveAnew(): Promise<void> {
    await this.empty();
    this.start('store');
    this.start('apiserver');
    await this.ready();
    await this.#until('POST', '/api/v1/namespaces/default/serviceaccounts', '{"metadata":{"name":"default"}}');
  }

  start(daemon: Daemon, ...moreFlags: readonly string[]): void {
    const { program, flags, environment } = this.#commands.get(daemon) as Command;
    const command = [...program, ...flags, ...moreFlags];
    const log = openSync(this.#cluster.path(`logs/${daemon}.log`), 'w');
    this.#running.set(daemon, spawnChild(command, { env: environment, stdio: ['ignore', log, log] }));
    closeSync(log);
  }

  async kill(daemon: Daemon): Promise<void> {
    const child = this.#running.get(daemon);
    this.#running.delete(daemon);
    if (child !== undefined) {
      await killChild(child);
    }
  }

  ready(): Promise<void> {
    return this.#until('GET', '/readyz');
  }

  connect(): Promise<Http2Client> {
    return Http2Client.open(this.#cluster.credentials());
  }

  /** @throws Error when it was not started */
  pid(daemon: Daemon): number {
    const pid = this.#running.get(daemon)?.pid;
    if (pid === undefined) {
      throw new Error(`The ${daemon} of ${this.make} does not run`);
    }
    return pid;
  }

  /** CPU time of all the daemon's threads since its start. */
  cpuMs(daemon: Daemon): number {
    return cpuSeconds([this.pid(daemon)]) * 1000;
  }

  rssMb(daemon: Daemon): number {
    return usageOf(this.pid(daemon))?.rssMb ?? Number.NaN;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.client.close();
    await this.empty();
    rmSync(this.#cluster.home, { recursive: true, force: true });
  }

  async #until(method: string, path: string, body?: string): Promise<void> {
    const attempt = async () => {
      const client = await this.connect();
      await client.request(method, path, body).finally(() => client.close());
    };
    await eventually(`${method} ${path} of ${this.make}`, attempt, { everyMs: 25 }).catch((cause: unknown) => {
      // The logs are removed with the cluster.
      const tail = (daemon: Daemon) => readFileSync(this.#cluster.path(`logs/${daemon}.log`), 'utf8').slice(-2_000);
      const tails = [...this.#running.keys()].map((daemon) => `${daemon}:\n${tail(daemon)}`);
      throw new Error(`The control plane of ${this.make} does not serve. ${tails.join('\n')}`, { cause });
    });
  }
}
