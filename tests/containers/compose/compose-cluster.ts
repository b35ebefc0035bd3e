import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Node, type Pod, resources } from '@wherry/api';
import { expect } from 'vitest';
import { condaPrograms } from '../../harness/conda-programs.ts';
import { ENGINE_IS_DOWN, logsOfPrefixedLines, reportDaemonLogs } from '../../harness/daemon-logs.ts';
import { eventually } from '../../harness/eventually.ts';
import { KubectlUser } from '../../harness/kubectl-user.ts';
import { repository } from '../../harness/repository.ts';
import { type Finished, run, succeed } from '../../harness/run.ts';
import { echoPods, everyPodAnswers, fetchText, isReady } from '../docker/echo-app.ts';
import { type BaseImages, ensureBaseImages } from './images.ts';

/** Names are fixed, so that the leftovers of a killed run can be found and removed. */
const PROJECT = 'wherry-compose-test';
const FILE = 'docker-compose.yml';
const OCCUPIED = `${PROJECT}-occupied`;
const PORT = 17643;
const ECHO_PORT = 17680;
const SLOW = { timeoutMs: 600_000 };

export const workers = ['worker-1', 'worker-2', 'worker-3'];
export const nameOf = (pod: Pod | undefined): string => pod?.metadata?.name ?? '';

/** The cluster of docker-compose.yml, started as a user would, without disturbing other containers on this machine. */
export class ComposeCluster extends KubectlUser {
  readonly expectedErrors = [ENGINE_IS_DOWN];
  readonly home = join(tmpdir(), PROJECT);
  readonly kubeconfig = join(this.home, 'kubeconfig');
  /** The node port of examples/echo.yaml on this host. */
  readonly echoUrl = `http://127.0.0.1:${ECHO_PORT}`;
  #images: BaseImages | undefined;
  readonly #program: string;
  readonly #flags: Readonly<Record<string, readonly string[]>>;

  /**
   * @param program see `composeProgram`
   * @param flags further flags, by kind of daemon
   */
  constructor(program: string, flags = {}) {
    super();
    this.#program = program;
    this.#flags = flags;
  }

  /** Builds the image, and starts a new cluster. */
  async start(): Promise<void> {
    await succeed('sh', [join(repository, 'wherry'), 'engine', 'start', '--yes'], {
      ...SLOW,
      environment: { WHERRY_HOME: this.home },
    });
    await this.remove();
    mkdirSync(this.home, { recursive: true });
    this.#images = await ensureBaseImages(this.home);
    await this.compose(['build']);
    // Removes old untagged images. Recent layers stay, to speed up the next build.
    await succeed('docker', ['image', 'prune', '-f', '--filter', 'label=io.wherry.image', '--filter', 'until=1h']);
    await this.up();
  }

  /** Returns when the cluster works. */
  async up(): Promise<void> {
    await this.compose(['-f', await this.#overrides(), 'up', '-d', '--wait']);
  }

  /** Ends the cluster and keeps its volumes. */
  async down(): Promise<void> {
    await this.reportLogs();
    await this.compose(['down']);
  }

  async reportLogs(): Promise<void> {
    const logs = logsOfPrefixedLines(await this.compose(['logs', '--no-color']));
    reportDaemonLogs(PROJECT, logs, this.expectedErrors);
  }

  /** Keeps the next `up` from getting the network, and so the addresses, that the cluster has now. */
  async occupyNetwork(subnet: string): Promise<void> {
    await succeed('docker', ['network', 'create', '--subnet', subnet, OCCUPIED]);
  }

  async subnet(): Promise<string> {
    const format = '{{(index .IPAM.Config 0).Subnet}}';
    return (await succeed('docker', ['network', 'inspect', '-f', format, `${PROJECT}_default`])).trim();
  }

  /** Stops the cluster and removes everything but the images. */
  async remove(): Promise<void> {
    await this.compose(['down', '--volumes', '--remove-orphans', '--timeout', '1']);
    await run('docker', ['network', 'rm', OCCUPIED]);
    rmSync(this.home, { recursive: true, force: true });
  }

  /** Removes the cluster. Ends only an engine that `start` started. */
  async close(): Promise<void> {
    await this.reportLogs();
    await this.remove();
    mkdirSync(this.home, { recursive: true });
    await succeed('sh', [join(repository, 'wherry'), 'engine', 'stop'], { environment: { WHERRY_HOME: this.home } });
    rmSync(this.home, { recursive: true, force: true });
  }

  compose(args: readonly string[]): Promise<string> {
    const options = { ...SLOW, cwd: repository, environment: this.#variables() };
    return succeed(this.#program, ['-p', PROJECT, '-f', FILE, ...args], options);
  }

  /**
   * Below the engine's cgroup all containers together get the CPU share of one process, which is little beside other
   * suites. At the root each has a share of its own.
   * @returns a Compose file that sets this and the further flags
   */
  async #overrides(): Promise<string> {
    const driver = (await succeed('docker', ['info', '--format', '{{.CgroupDriver}}'])).trim();
    const { services } = JSON.parse(await this.compose(['config', '--format', 'json']));
    const overrides = Object.entries(services).map(([name, { command }]) => [
      name,
      {
        command: [...command, ...(this.#flags[command[0]] ?? [])],
        ...(driver === 'cgroupfs' && { cgroup_parent: '/' }),
      },
    ]);
    const file = join(this.home, 'overrides.json');
    writeFileSync(file, JSON.stringify({ services: Object.fromEntries(overrides) }));
    return file;
  }

  #variables(): Record<string, string> {
    return {
      WHERRY_IMAGE: 'wherry-test/compose:latest',
      WHERRY_BASE_IMAGE: this.#images?.base ?? '',
      WHERRY_BUILD_IMAGE: this.#images?.build ?? '',
      WHERRY_PORT: String(PORT),
      WHERRY_ECHO_PORT: String(ECHO_PORT),
      WHERRY_HOST_FOLDER: this.home,
    };
  }

  /** `wherry fault …` on this cluster. */
  async fault(...words: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.attempt(['fault', ...words]);
    expect(code, stderr).toBe(0);
    return stdout;
  }

  /** `wherry … --compose=PROJECT`, which may fail. */
  attempt(words: readonly string[]): Promise<Finished> {
    const options = { ...SLOW, environment: { WHERRY_HOME: this.home } };
    return run('sh', [join(repository, 'wherry'), ...words, `--compose=${PROJECT}`], options);
  }

  /** Runs a shell command in a service's container. */
  async inside(service: string, line: string): Promise<string> {
    const labels = [`com.docker.compose.project=${PROJECT}`, `com.docker.compose.service=${service}`];
    const filters = labels.flatMap((label) => ['--filter', `label=${label}`]);
    const container = (await succeed('docker', ['ps', '-q', ...filters])).trim();
    return succeed('docker', ['exec', container, 'sh', '-c', line]);
  }

  /** Address of each node that is ready and has no taint. */
  async readyNodes(): Promise<ReadonlyMap<string, string>> {
    const { items } = await this.withClient((client) => client.list(resources.nodes));
    const usable = items.filter((node) => isReady(node) && node.spec?.taints === undefined);
    return new Map(usable.map((node) => [node.metadata?.name ?? '', addressOf(node)]));
  }

  /** Three engines, three stores and their dependents start at once, which takes minutes on a busy machine. */
  nodesReady(): Promise<void> {
    const areReady = async () => expect([...(await this.readyNodes()).keys()].sort()).toEqual(workers);
    return eventually('three nodes are Ready', areReady, SLOW);
  }

  /** The ready pods of examples/echo.yaml. */
  async readyPods(): Promise<readonly Pod[]> {
    return (await echoPods(this, 'default')).filter(isReady);
  }

  /** Waits until this many pods are ready and each answers at the NodePort. */
  serves(pods: number): Promise<void> {
    return eventually(`${pods} pods behind the node port`, async () => {
      const names = (await this.readyPods()).map(nameOf);
      expect(names).toHaveLength(pods);
      await everyPodAnswers(() => fetchText(this.echoUrl), names, 30_000);
    });
  }
}

/** Docker Compose from conda-forge; undefined if unavailable. */
export async function composeProgram(): Promise<string | undefined> {
  const folder = await condaPrograms(['docker-compose=5.5.1']);
  return folder === undefined ? undefined : join(folder, 'docker-compose');
}

function addressOf({ status }: Node): string {
  return status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
}
