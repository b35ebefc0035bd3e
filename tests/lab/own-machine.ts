import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ENGINE_IS_DOWN, logsIn, reportDaemonLogs } from '../harness/daemon-logs.ts';
import { ensureProgram } from '../harness/debian.ts';
import { repository } from '../harness/repository.ts';
import { type Finished, type RunOptions, run, succeed } from '../harness/run.ts';

/**
 * PID 1 of the namespace: reaps orphans, and exits, taking all other processes along, when the test's end of the pipe
 * closes.
 */
const init = `
mount -t tmpfs tmpfs /run
mkdir -p /var/lib/docker
mount --bind "$0/docker" /var/lib/docker
ip link set lo up
echo ready
cat
exit`;

/** A command that enters a mount namespace begins in its root folder. */
export const inCheckout = (command: readonly string[]): readonly string[] => [
  'sh',
  '-c',
  'cd "$0" && exec "$@"',
  repository,
  ...command,
];

/**
 * Separate network and PID namespaces, /run and /var/lib/docker, in which wherry can start and kill "the machine's"
 * engine.
 */
export class OwnMachine {
  readonly clusterName: string;
  readonly #folder: string;
  readonly #expectedErrors: readonly string[];
  #holder: ChildProcess | undefined;

  /** @param expectedErrors messages that the test makes daemons log on purpose */
  constructor(name = 'lab-nodes', expectedErrors: readonly string[] = []) {
    this.#expectedErrors = [ENGINE_IS_DOWN, ...expectedErrors];
    this.clusterName = name;
    this.#folder = join(tmpdir(), `wherry-test-${name}`);
  }

  async start(): Promise<void> {
    // The namespace has no network access.
    const programs = {
      dockerd: 'docker.io',
      ip: 'iproute2',
      nft: 'nftables',
      conntrack: 'conntrack',
      iptables: 'iptables',
    };
    for (const [program, name] of Object.entries(programs)) {
      await ensureProgram(program, name);
    }
    rmSync(this.#folder, { recursive: true, force: true });
    mkdirSync(join(this.#folder, 'docker'), { recursive: true });
    const own = ['--net', '--pid', '--fork', '--mount-proc'];
    const holder = spawn('unshare', [...own, 'sh', '-ec', init, this.#folder], { stdio: ['pipe', 'pipe', 'inherit'] });
    await once(holder.stdout, 'data');
    this.#holder = holder;
  }

  get #environment(): Readonly<Record<string, string | undefined>> {
    return {
      WHERRY_HOME: this.#folder,
      WHERRY_CLUSTER: this.clusterName,
      KUBECONFIG: join(this.#folder, this.clusterName, 'kubeconfig'),
      DOCKER_HOST: undefined,
    };
  }

  run(...command: readonly string[]): Promise<string> {
    return succeed('nsenter', this.#inside(command), { environment: this.#environment, timeoutMs: 220_000 });
  }

  /** Runs a `wherry` command that may fail. */
  attempt(args: readonly string[], timeoutMs: number): Promise<Finished> {
    return this.attemptCommand(['sh', join(repository, 'wherry'), ...args], { timeoutMs });
  }

  attemptCommand(command: readonly string[], options: RunOptions): Promise<Finished> {
    const environment = { ...this.#environment, ...options.environment };
    return run('nsenter', this.#inside(command), { ...options, environment });
  }

  /**
   * Runs a command in the checkout, with this process's output.
   * @returns its exit code
   */
  async runAttached(...command: readonly string[]): Promise<number> {
    const env = { ...process.env, DOCKER_HOST: undefined };
    const [code] = await once(spawn('nsenter', this.#inside(inCheckout(command)), { stdio: 'inherit', env }), 'exit');
    return code ?? 1;
  }

  #inside(command: readonly string[]): readonly string[] {
    const spaces = `/proc/${this.#holder?.pid}/ns`;
    return [`--net=${spaces}/net`, `--mount=${spaces}/mnt`, `--pid=${spaces}/pid_for_children`, '--', ...command];
  }

  wherry(...args: readonly string[]): Promise<string> {
    return this.run('sh', join(repository, 'wherry'), ...args);
  }

  logsOf(cluster: string): string {
    return join(this.#folder, cluster, 'logs');
  }

  async remove(): Promise<void> {
    if (this.#holder === undefined) {
      return;
    }
    reportDaemonLogs(this.clusterName, logsIn(this.logsOf(this.clusterName)), this.#expectedErrors);
    try {
      // Cgroups are shared with the real machine.
      await this.wherry('down', '--delete');
    } finally {
      this.#holder.stdin?.end();
      await once(this.#holder, 'exit');
      rmSync(this.#folder, { recursive: true, force: true });
    }
  }
}
