import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
} from 'node:fs';
import { connect } from 'node:net';
import { basename, join } from 'node:path';
import { ENGINE_IS_DOWN, logsIn, reportDaemonLogs } from '../../harness/daemon-logs.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { type Finished, run, succeed } from '../../harness/run.ts';
import { offline } from '../../processes/package/installed-package.ts';
import { type HostPlace, onHost } from './lan.ts';
import { controlGroup } from './leftovers.ts';

export type DaemonKind = 'store' | 'apiserver' | 'scheduler' | 'controller-manager' | 'dns' | 'kubelet' | 'proxy';

/** One simulated host: its folders, its Docker engine and its daemons. */
export class Host {
  readonly place: HostPlace;
  readonly folder: string;
  /** Instead of /etc/wherry and /var/lib/wherry. */
  readonly etc: string;
  /** The wherry of this host: the checkout, until a package is installed. */
  root = repository;
  readonly #state: string;
  /** The process that was last started under each name. */
  readonly #processes = new Map<string, ChildProcess>();

  constructor(place: HostPlace, parent: string) {
    this.place = place;
    this.folder = join(parent, place.name);
    this.etc = join(this.folder, 'etc');
    this.#state = join(this.folder, 'state');
    mkdirSync(this.folder, { recursive: true });
  }

  get #socket(): string {
    return `unix://${join(this.folder, 'docker.sock')}`;
  }

  /** `npm install --global`, over the package that was installed before. */
  async installPackage(tarball: string): Promise<void> {
    const prefix = join(this.folder, 'npm');
    await succeed('npm', ['install', '--global', `--prefix=${prefix}`, tarball, ...offline(this.folder)]);
    this.root = join(prefix, 'lib/node_modules/wherry');
    // In place of the Node.js that the launcher would have fetched.
    const programs = join(prefix, `node_modules/node-${process.platform}-${process.arch}/bin`);
    if (mkdirSync(programs, { recursive: true })) {
      symlinkSync(process.execPath, join(programs, 'node'));
    }
  }

  /** `dockerd` with the settings of the guide, and with folders, socket and control group of this host. */
  async startEngine(): Promise<void> {
    const runtime = (await this.#wherry(['engine', 'runtime'])).split('\n').filter((flag) => flag !== '');
    await this.spawn('dockerd', [
      'dockerd',
      `--config-file=${join(repository, 'deploy/systemd/docker-daemon.json')}`,
      `--data-root=${join(this.folder, 'docker')}`,
      `--exec-root=${join(this.folder, 'exec')}`,
      `--pidfile=${join(this.folder, 'docker.pid')}`,
      `--host=${this.#socket}`,
      `--cgroup-parent=${controlGroup(this.place)}`,
      '--exec-opt=native.cgroupdriver=cgroupfs',
      '--storage-driver=overlay2',
      ...runtime,
    ]);
    await eventually(
      `the engine of ${this.place.name}`,
      async () => {
        const { code, stderr } = await run('docker', [
          '-H',
          this.#socket,
          'version',
          '--format',
          '{{.Server.Version}}',
        ]);
        if (code !== 0) {
          throw new Error(stderr);
        }
      },
      { timeoutMs: 30_000 },
    );
  }

  /** @param id as the API has it, docker://… */
  async killContainer(id: string): Promise<void> {
    await succeed('docker', ['-H', this.#socket, 'kill', id.replace('docker://', '')]);
  }

  /** Builds the sample images in this host's engine only, without a registry. */
  async makeSamples(): Promise<void> {
    await this.#wherry(['image', 'samples']);
  }

  /** Installs the environment files of these daemons once, as in docs/operate/three-hosts.md. */
  async install(daemons: readonly DaemonKind[], hosts: readonly HostPlace[]): Promise<void> {
    await succeed('sh', [join(this.root, 'deploy/systemd/install.sh'), this.place.name, ...daemons], {
      environment: {
        ETC: this.etc,
        STATE: this.#state,
        UNITS: join(this.folder, 'units'),
        HOSTS: hosts.map(({ name, address, ipv6 }) => `${name}=${address},${ipv6}`).join(' '),
      },
    });
  }

  /** Starts a daemon as its unit does: environment file, `wherry daemon exec`, and further flags. */
  async start(daemon: DaemonKind, flags: readonly string[] = []): Promise<void> {
    const unit = readFileSync(join(this.folder, 'units', 'wherry@.service'), 'utf8');
    const command = /^ExecStart=(.+) %i$/m.exec(unit)?.[1]?.split(' ') ?? [];
    const text = readFileSync(join(this.etc, `${daemon}.env`), 'utf8');
    const environment = Object.fromEntries(
      [...text.matchAll(/^(WHERRY_[A-Z_]+)=(.*)$/gm)].map(([, name = '', value = '']) => [name, value]),
    );
    const engine = daemon === 'kubelet' ? [`--container-runtime-endpoint=${this.#socket}`] : [];
    const program = [...command, daemon, ...engine, ...flags];
    await this.spawn(daemon, program, environment);
  }

  /**
   * Signals a daemon, and waits for it to exit.
   * @returns its exit code, or the signal that ended it
   */
  async stop(daemon: DaemonKind, signal: NodeJS.Signals = 'SIGTERM'): Promise<number | string | null> {
    const child = this.#processes.get(daemon);
    if (!child?.kill(signal)) {
      throw new Error(`The ${daemon} of ${this.place.name} does not run`);
    }
    await once(child, 'exit');
    return child.exitCode ?? child.signalCode;
  }

  /** Runs `wherry` on this host, with state of its own and with the host's engine. */
  wherry(args: readonly string[]): Promise<Finished> {
    const [program = '', ...command] = [...onHost(this.place), 'sh', join(this.root, 'wherry'), ...args];
    return run(program, command, { environment: this.#environment, timeoutMs: 120_000 });
  }

  /** Runs a program on this host. */
  async run(...command: readonly string[]): Promise<string> {
    const [enter = '', ...rest] = [...onHost(this.place), ...command];
    return (await succeed(enter, rest, { environment: this.#environment })).trim();
  }

  /** `wherry fault …` on this host. */
  fault(...words: readonly string[]): Promise<string> {
    return this.run('sh', join(this.root, 'wherry'), 'fault', ...words, '--host');
  }

  /**
   * The process that ends this host's faults.
   * @throws while there is none
   */
  expiryPid(): number {
    return Number.parseInt(readlinkSync(join(this.#home, '.faults/host/faults.lock')), 10);
  }

  /** The log of a daemon that `wherry join` started. */
  joinedLog(daemon: 'kubelet' | 'proxy'): string {
    return readFileSync(join(this.#joined, 'logs', `${daemon}-${this.place.name}.jsonl`), 'utf8');
  }

  /** What a node leaves on its host: containers, its own tables of the firewall, and routes to other nodes' pods. */
  async traces(): Promise<{ readonly containers: string; readonly tables: string; readonly routes: string }> {
    return {
      containers: await this.run('docker', '-H', this.#socket, 'ps', '-aq'),
      tables: await this.run('nft', 'list', 'tables'),
      routes:
        (await this.run('ip', '-4', 'route', 'show', 'proto', '87')) +
        (await this.run('ip', '-6', 'route', 'show', 'proto', '87')),
    };
  }

  get #joined(): string {
    return join(this.#home, 'default');
  }

  /** Waits until the port accepts connections. */
  async listens(port: number, address = this.place.address): Promise<void> {
    await eventually(
      `${address}:${port}`,
      async () => {
        const socket = connect({ host: address, port });
        try {
          await once(socket, 'connect', { signal: AbortSignal.timeout(2_000) });
        } finally {
          socket.destroy();
        }
      },
      { timeoutMs: 30_000, everyMs: 100 },
    );
  }

  reportLogs(): void {
    reportDaemonLogs(this.place.name, { ...logsIn(this.folder), ...logsIn(join(this.#joined, 'logs')) }, [
      ENGINE_IS_DOWN,
    ]);
  }

  /** The end of each daemon's log, for a failed test. */
  logTails(lines: number): string {
    return [this.folder, join(this.#joined, 'logs')]
      .filter((folder) => existsSync(folder))
      .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
      .filter((path) => /\.(log|jsonl)$/.test(path))
      .map((path) => {
        const tail = readFileSync(path, 'utf8').trim().split('\n').slice(-lines);
        return `--- ${this.place.name} ${basename(path)}\n${tail.join('\n')}`;
      })
      .join('\n');
  }

  get #home(): string {
    return join(this.folder, 'home');
  }

  get #environment(): Readonly<Record<string, string>> {
    return { DOCKER_HOST: this.#socket, WHERRY_HOME: this.#home };
  }

  #wherry(args: readonly string[]): Promise<string> {
    return succeed('sh', [join(this.root, 'wherry'), ...args], { environment: this.#environment });
  }

  /** Starts a program that keeps running, with a log of this name. */
  async spawn(name: string, command: readonly string[], environment: NodeJS.ProcessEnv = {}): Promise<void> {
    const [program = '', ...args] = [...onHost(this.place), ...command];
    const log = openSync(join(this.folder, `${name}.log`), 'a');
    try {
      const child = spawn(program, args, {
        detached: true,
        stdio: ['ignore', log, log],
        env: { ...process.env, PATH: `${process.env['PATH'] ?? ''}:/usr/sbin:/sbin`, ...environment },
      });
      await once(child, 'spawn');
      child.unref();
      this.#processes.set(name, child);
    } finally {
      closeSync(log);
    }
  }
}
