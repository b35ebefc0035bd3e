import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, globSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { identify } from '../../packages/cli/src/host/process-identity.ts';
import { logsIn, reportDaemonLogs } from '../harness/daemon-logs.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

/** WHERRY_HOME of release/make.ts. */
const recordedHome = '/tmp/wherry-release';
/** Of about twenty in a row. They are below the range where `up` looks for ports, so no other cluster takes one meanwhile. */
const FIRST_PORT = 18_600;
const launcher = join(repository, 'wherry');

/** The cluster folder and the backup that a release wrote, moved to this machine: its path, other ports, fresh certificates. */
export class ReleasedCluster {
  readonly home = testFolder('upgrade');
  readonly folder = join(this.home, 'default');
  readonly backup = join(this.home, 'backup.db');
  readonly kubeconfig = join(this.folder, 'kubeconfig');
  /** By name: the records of the release's daemons, with their flags. */
  #records = new Map();
  readonly #environment = {
    WHERRY_HOME: this.home,
    WHERRY_CLUSTER: undefined,
    KUBECONFIG: undefined,
    // The cluster is named "default": keep `down --delete` away from the engine of the person who runs the tests.
    DOCKER_HOST: `unix://${this.home}/no-engine.sock`,
  };

  /** @returns the objects that the release's API server listed last */
  async unpack(fixture: string) {
    await this.remove();
    mkdirSync(this.home, { mode: 0o700 });
    const archive = join(import.meta.dirname, 'release', `${fixture}.tar.gz`);
    await succeed('tar', ['-xzf', archive, '--no-same-owner', '-C', this.home]);
    this.#relocate();
    const records = globSync('run/*.json', { cwd: this.folder }).map((file) => JSON.parse(this.read(file)));
    this.#records = new Map(records.map((record) => [record.spec.name, record]));
    // They lasted a year. The authorities that signed them stay.
    await this.wherry('pki', 'renew');
    return JSON.parse(readFileSync(join(this.home, 'objects.json'), 'utf8'));
  }

  get daemons(): readonly string[] {
    return [...this.#records.keys()];
  }

  /**
   * Starts today's program with the release's flags, and records it as the release did.
   * @returns its process
   */
  async startAsReleased(name: string) {
    const record = this.#records.get(name);
    for (const part of ['logs', 'run']) mkdirSync(join(this.folder, part), { recursive: true });
    const log = openSync(join(this.folder, 'logs', `${name}.jsonl`), 'a');
    const child = spawn('sh', [launcher, 'daemon', 'exec', record.spec.kind, ...record.spec.flags], {
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    await once(child, 'spawn');
    const identity = identify(child.pid);
    writeFileSync(join(this.folder, 'run', `${name}.json`), JSON.stringify({ ...record, process: identity }));
    return identity;
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  wherry(...args: readonly string[]): Promise<string> {
    return succeed('sh', [launcher, ...args], { environment: this.#environment, timeoutMs: 180_000 });
  }

  /** Also what a killed run left. */
  async remove(): Promise<void> {
    if (this.#records.size > 0) reportDaemonLogs('released', logsIn(join(this.folder, 'logs')));
    await this.wherry('down', '--delete');
    rmSync(this.home, { recursive: true, force: true });
  }

  #relocate(): void {
    const { ingress: _, ...used } = JSON.parse(this.read('cluster.json')).ports;
    // Hollow nodes use the next port too.
    const recorded = [...JSON.stringify(used).match(/\d+/g).map(Number), used.hollowNodes + 1, used.hollowProcess + 1];
    const ports = recorded.sort((a, b) => a - b);
    const anyPort = new RegExp(`(?<=[:= ])(${ports.join('|')})\\b`, 'g');
    for (const file of globSync(['cluster.json', 'kubeconfig', 'kubeconfigs/*', 'run/*'], { cwd: this.folder })) {
      const moved = this.read(file).replace(anyPort, (port) => String(FIRST_PORT + ports.indexOf(Number(port))));
      writeFileSync(join(this.folder, file), moved.replaceAll(recordedHome, this.home));
    }
  }
}
