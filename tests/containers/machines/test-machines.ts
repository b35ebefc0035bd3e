import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { reportDaemonLogs } from '../../harness/daemon-logs.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { type Finished, type RunOptions, run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { machineEnvironment } from './environment.ts';
import { loggedErrors, PRINT_SUSPECT_LINES } from './logged-errors.ts';

/** Longer than a kubelet's back-off, a Lease and a node's grace period together. */
export const SLOW = { timeoutMs: 300_000, everyMs: 1000 };
const COMMAND_MS_MAX = 1_400_000;

/** As upstream's, a daemon exits when it loses its Lease, and a kubelet that starts before kubeadm has written its files. */
const expectedErrors = ['leaderelection lost/stopped', 'Leaderelection lost', 'command failed'];

export const FIRST = 'control-plane-1';
export const ETCDCTL =
  'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';

export const docker = (...words: readonly string[]) => succeed('docker', words, { timeoutMs: COMMAND_MS_MAX });

type Launcher = (words: readonly string[], options: RunOptions) => Promise<Finished>;

/** A cluster of `wherry up --kubeadm`, used only through that command. Its name is fixed, so a later run can remove it. */
export class TestMachines {
  readonly name: string;
  readonly home: string;
  /** Its daemons may log errors then, but still no bug. */
  isBrokenOnPurpose = false;
  /** What a killed run has left is not this run's to judge. */
  #isOurs = false;
  /** Runs `wherry`. */
  launch: Launcher = (words, options) => run('sh', [join(repository, 'wherry'), ...words], options);

  constructor(name: string, home = testFolder(name)) {
    this.name = name;
    this.home = home;
  }

  get environment() {
    return { ...machineEnvironment(), WHERRY_HOME: this.home, WHERRY_CLUSTER: this.name, KUBECONFIG: this.kubeconfig };
  }

  get kubeconfig(): string {
    return join(this.home, this.name, 'kubeconfig');
  }

  /** @param line arguments, separated by spaces if it is a string */
  async attempt(line: string | readonly string[], options: RunOptions = {}): Promise<Finished> {
    const words = typeof line === 'string' ? line.split(' ') : line;
    if (words[0] !== 'down') {
      this.#isOurs = true;
    } else if (this.#isOurs) {
      await this.#reportLogs();
    }
    const environment = { ...this.environment, ...options.environment };
    const consent = /^(up|node image|lab challenge start)( |$)/.test(words.join(' ')) ? ['--yes'] : [];
    const finished = await this.launch([...words, ...consent], { timeoutMs: COMMAND_MS_MAX, ...options, environment });
    expect(finished.stderr).not.toMatch(/^ {4}at /m);
    return finished;
  }

  async wherry(line: string | readonly string[], options?: RunOptions): Promise<string> {
    const { code, stdout, stderr } = await this.attempt(line, options);
    if (code !== 0) {
      throw new Error(`wherry ${[line].flat().join(' ')} exited with ${code}:\n${stderr}${stdout}`);
    }
    return stdout;
  }

  async create(flags: string): Promise<string> {
    await this.wherry('down --delete');
    return this.wherry(`up --kubeadm ${flags}`);
  }

  async remove(): Promise<void> {
    await this.wherry('down --delete');
    rmSync(this.home, { recursive: true, force: true });
  }

  /** Runs a script on a machine. */
  on(node: string, script: string): Promise<string> {
    return this.wherry(['node', 'shell', node, '--', 'bash', '-ec', script]);
  }

  async status() {
    return JSON.parse(await this.wherry('status -o json'));
  }

  healthy(): Promise<string> {
    return eventually('everything is healthy', () => this.wherry('status'), SLOW);
  }

  async deployEcho(): Promise<void> {
    await this.wherry('apply -f -', { input: readFileSync(join(repository, 'examples/echo.yaml'), 'utf8') });
    await this.wherry('rollout status deployment/echo --timeout 5m');
  }

  async #reportLogs(): Promise<void> {
    const running = await docker(
      'ps',
      '--format={{.Names}}',
      '--filter=status=running',
      `--filter=name=wherry-${this.name}-`,
    );
    for (const machine of running.match(/^.*-(control-plane|node)-\d+$/gm) ?? []) {
      const lines = await docker('exec', machine, 'sh', '-c', PRINT_SUSPECT_LINES);
      reportDaemonLogs(machine, loggedErrors(lines, this.isBrokenOnPurpose), expectedErrors);
    }
  }

  /** The names of its containers, volumes and networks. */
  async onEngine(): Promise<string> {
    const filter = `--filter=name=wherry-${this.name}-`;
    const lists = [
      docker('ps', '-aq', filter),
      docker('volume', 'ls', '-q', filter),
      docker('network', 'ls', '-q', filter),
    ];
    return (await Promise.all(lists)).join('');
  }
}
