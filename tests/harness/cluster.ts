import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { daemonStatuses } from '../../packages/cli/src/daemons/health.ts';
import { observeDaemons } from '../../packages/cli/src/daemons/records.ts';
import { clusterLayout } from '../../packages/cli/src/state/layout.ts';
import { logsIn, reportDaemonLogs } from './daemon-logs.ts';
import { ensureBusybox } from './debian.ts';
import { eventually } from './eventually.ts';
import { KubectlUser } from './kubectl-user.ts';
import { etcdFlags, realEtcd } from './real-etcd.ts';
import { repository } from './repository.ts';
import { type Finished, type RunOptions, run } from './run.ts';
import type { StoreProcesses } from './store-processes.ts';
import { testFolder } from './test-folder.ts';

/** Whether clusters use etcd instead of Wherry's store: `npm run test:etcd`. */
export const onEtcd = process.env.WHERRY_TEST_ETCD === 'true';

export interface ClusterOptions {
  /** Also names its folder and its Docker objects: an earlier run that was killed half-way is found and removed. */
  readonly name: string;
  readonly nodes: number;
  readonly port: number;
  readonly flags?: readonly string[];
  /** Messages of errors that the tests make daemons log on purpose. */
  readonly expectedErrors?: readonly string[];
  /** Ends `up`. */
  readonly signal?: AbortSignal;
}

/** A cluster started as a user starts it, by `./wherry up`, and driven through the official kubectl. */
export class Cluster extends KubectlUser {
  readonly name: string;
  override readonly home: string;
  readonly #options: ClusterOptions;
  #etcd: StoreProcesses | undefined;
  /** False while the folder may be that of an earlier run. */
  #started = false;

  constructor(options: ClusterOptions) {
    super();
    this.#options = options;
    this.name = options.name;
    this.home = testFolder(options.name);
  }

  override get kubeconfig(): string {
    return join(this.home, this.name, 'kubeconfig');
  }

  async up(): Promise<string> {
    mkdirSync(this.home, { recursive: true });
    await this.down();
    const { nodes, port, signal } = this.#options;
    const flags = await this.#flags();
    if (nodes > 0 && !flags.includes('hollow')) await ensureBusybox();
    return this.wherryOk(['up', '--nodes', String(nodes), '--port', String(port), ...flags], {
      timeoutMs: 300_000,
      signal,
    });
  }

  /** Stops the cluster and removes its leftovers, including those of an earlier, killed run. */
  async down(): Promise<void> {
    try {
      this.reportLogs();
    } finally {
      await this.wherryOk(['down', '--delete'], { timeoutMs: 180_000 });
      await this.#etcd?.close();
      this.#etcd = undefined;
    }
  }

  /** Reports the daemons' warnings and errors to the runner, once for each `up`. `down` calls it. */
  reportLogs(): void {
    const folder = join(this.home, this.name, 'logs');
    if (this.#started) reportDaemonLogs(this.name, logsIn(folder), this.#options.expectedErrors);
    this.#started = false;
  }

  /** With etcd, starts as many members as the store would have. */
  async #flags(): Promise<readonly string[]> {
    const { flags = [] } = this.#options;
    if (!onEtcd || flags.some((flag) => flag.startsWith('--etcd-servers'))) return flags;
    const stores = flags.indexOf('--stores');
    this.#etcd = await realEtcd(stores !== -1 && flags[stores + 1] === '3' ? 3 : 1);
    const others = stores === -1 ? flags : flags.toSpliced(stores, 2);
    return [...others, ...etcdFlags(this.#etcd)];
  }

  wherry(args: readonly string[], options: RunOptions = {}): Promise<Finished> {
    const [verb = '', ...rest] = args;
    if (verb === 'up') this.#started = true;
    const named = ['up', 'down', 'status', 'daemon', 'node'].includes(verb) ? withName(verb, rest, this.name) : args;
    const environment = { WHERRY_HOME: this.home, KUBECONFIG: this.kubeconfig, ...options.environment };
    return run('sh', [join(repository, 'wherry'), ...named], { ...options, environment });
  }

  async wherryOk(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const { code, stdout, stderr } = await this.wherry(args, options);
    if (code !== 0) throw new Error(`wherry ${args.join(' ')} exited with ${code}:\n${stderr}${stdout}`);
    return stdout;
  }

  /** The daemons of `wherry status -o json`, without starting that command. */
  daemons(): ReturnType<typeof daemonStatuses> {
    return daemonStatuses(observeDaemons(clusterLayout(this.home, this.name)));
  }

  allHealthy(): Promise<void> {
    return eventually('all daemons are healthy', async () => {
      const names = (await this.daemons()).flatMap(({ name, healthy }) => (healthy ? [] : [name]));
      if (names.length > 0) throw new Error(`not ${names.join(', ')}`);
    });
  }

  /** Server address and credentials, for requests that kubectl cannot send. */
  credentials(): { readonly server: string; readonly ca: string; readonly cert: string; readonly key: string } {
    const text = readFileSync(this.kubeconfig, 'utf8');
    const value = (name: string): string => new RegExp(`${name}:\\s*"?([^\\s"]+)`).exec(text)?.[1] ?? '';
    const pem = (name: string): string => Buffer.from(value(`${name}-data`), 'base64').toString('utf8');
    return {
      server: value('server'),
      ca: pem('certificate-authority'),
      cert: pem('client-certificate'),
      key: pem('client-key'),
    };
  }
}

function withName(verb: string, rest: readonly string[], name: string): readonly string[] {
  return [verb, ...rest, '--name', name];
}
