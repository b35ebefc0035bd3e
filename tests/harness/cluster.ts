import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { daemonStatuses } from '../../packages/cli/src/daemons/health.ts';
import { observeDaemons } from '../../packages/cli/src/daemons/records.ts';
import { clusterLayout } from '../../packages/clusters/src/state/layout.ts';
import { logsIn, reportDaemonLogs } from './daemon-logs.ts';
import { ensureBusybox } from './debian.ts';
import { eventually } from './eventually.ts';
import { credentialsIn, type ServerCredentials } from './kubeconfig-credentials.ts';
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
  /**
   * WHERRY_HOME, in which the cluster's folder is.
   * @default a temporary folder with the cluster's name
   */
  readonly home?: string;
  /** Further variables of each `wherry` command. */
  readonly environment?: RunOptions['environment'];
  /** Messages of errors that the tests make daemons log on purpose. */
  readonly expectedErrors?: readonly string[];
  /** Ends `up`. */
  readonly signal?: AbortSignal;
  /** The checkout whose `wherry` runs it; by default this one. */
  readonly checkout?: string | undefined;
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
    this.home = options.home ?? testFolder(options.name);
  }

  override get kubeconfig(): string {
    return this.path('kubeconfig');
  }

  /** The path of a file in the cluster's folder. */
  path(...parts: readonly string[]): string {
    return join(this.home, this.name, ...parts);
  }

  read(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  /** The flags of `up`, for a test that runs that command itself. */
  get upFlags(): readonly string[] {
    const { nodes, port, flags = [] } = this.#options;
    return [`--nodes=${nodes}`, `--port=${port}`, ...flags];
  }

  async up(): Promise<string> {
    mkdirSync(this.home, { recursive: true });
    await this.down();
    const { nodes, port, signal } = this.#options;
    const flags = await this.#flags();
    if (nodes > 0 && !flags.includes('hollow')) {
      await ensureBusybox();
    }
    return this.wherryOk(['up', '--yes', '--nodes', String(nodes), '--port', String(port), ...flags], {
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
    if (this.#started) {
      reportDaemonLogs(this.name, logsIn(this.path('logs')), this.#options.expectedErrors);
    }
    this.#started = false;
  }

  /** With etcd, starts as many members as the store would have. */
  async #flags(): Promise<readonly string[]> {
    const { flags = [] } = this.#options;
    if (!onEtcd || flags.some((flag) => flag.startsWith('--etcd-servers'))) {
      return flags;
    }
    const stores = flags.indexOf('--stores');
    this.#etcd = await realEtcd(stores !== -1 && flags[stores + 1] === '3' ? 3 : 1);
    const others = stores === -1 ? flags : flags.toSpliced(stores, 2);
    return [...others, ...etcdFlags(this.#etcd)];
  }

  /** @throws Error if the command prints a stack trace, which no input may cause */
  async wherry(args: readonly string[], options: RunOptions = {}): Promise<Finished> {
    const [verb = ''] = args;
    if (verb === 'up') {
      this.#started = true;
    }
    const nameFlag = ['up', 'down', 'status', 'daemon', 'node'].includes(verb) ? ['--name', this.name] : [];
    const environment = {
      WHERRY_HOME: this.home,
      KUBECONFIG: this.kubeconfig,
      ...this.#options.environment,
      ...options.environment,
    };
    const launcher = join(this.#options.checkout ?? repository, 'wherry');
    const finished = await run('sh', [launcher, ...args, ...nameFlag], { ...options, environment });
    if (/^ {4}at /m.test(finished.stderr)) {
      throw new Error(`wherry ${args.join(' ')} printed a stack trace:\n${finished.stderr}`);
    }
    return finished;
  }

  async wherryOk(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const { code, stdout, stderr } = await this.wherry(args, options);
    if (code !== 0) {
      throw new Error(`wherry ${args.join(' ')} exited with ${code}:\n${stderr}${stdout}`);
    }
    return stdout;
  }

  /** The daemons of `wherry status -o json`, without starting that command. */
  daemons(): ReturnType<typeof daemonStatuses> {
    return daemonStatuses(observeDaemons(clusterLayout(this.home, this.name)));
  }

  allHealthy(): Promise<void> {
    return eventually('all daemons are healthy', async () => {
      const names = (await this.daemons()).flatMap(({ name, healthy }) => (healthy ? [] : [name]));
      if (names.length > 0) {
        throw new Error(`not ${names.join(', ')}`);
      }
    });
  }

  /** Server address and credentials, for requests that kubectl cannot send. */
  credentials(): ServerCredentials {
    return credentialsIn(this.kubeconfig);
  }
}
