import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { renderKubeconfig } from '@wherry/pki';
import type { ProgramKind } from '../../packages/cli/src/state/daemon-spec.ts';
import { onEtcd } from './cluster.ts';
import { daemonFile } from './daemon-file.ts';
import { reportDaemonLogs } from './daemon-logs.ts';
import { eventually } from './eventually.ts';
import { KubectlUser } from './kubectl-user.ts';
import { etcdFlags, realEtcd } from './real-etcd.ts';
import { freePorts, StoreProcesses, UNDER_PARENT } from './store-processes.ts';

/** A store and an API server, and clients of it, run with flags that `wherry up` does not give. */
export class ControlPlane extends KubectlUser {
  readonly store: StoreProcesses;
  readonly server: string;
  override readonly home: string;
  override readonly kubeconfig: string;
  readonly #running: ChildProcess[] = [];
  readonly #logs: Record<string, string> = {};

  /** @param flags of the API server */
  static async start(flags: readonly string[]): Promise<ControlPlane> {
    const store = await (onEtcd ? realEtcd(1) : StoreProcesses.make(1));
    if (!onEtcd) store.startAll();
    const [port = 0] = await freePorts(1);
    const plane = new ControlPlane(store, port);
    await plane.#spawn('apiserver', [...plane.#serverFlags(port), ...flags]);
    await plane.#ready();
    return plane;
  }

  private constructor(store: StoreProcesses, port: number) {
    super();
    this.store = store;
    this.home = store.folder;
    this.server = `https://[::1]:${port}`;
    this.kubeconfig = join(store.folder, 'kubeconfig');
    writeFileSync(this.kubeconfig, this.#kubeconfigOf('admin'));
  }

  /**
   * Starts a daemon that is an API client.
   * @param user whose credentials it uses
   */
  async run(daemon: ProgramKind, user: string, flags: readonly string[]): Promise<void> {
    const kubeconfig = join(this.home, `${daemon}.conf`);
    writeFileSync(kubeconfig, this.#kubeconfigOf(user));
    await this.#spawn(daemon, [`--kubeconfig=${kubeconfig}`, ...flags]);
  }

  /** The administrator's credentials. */
  credentials(): { readonly ca: string; readonly cert: string; readonly key: string } {
    return { ca: this.#pem('ca.crt'), cert: this.#pem('clients/admin.crt'), key: this.#pem('clients/admin.key') };
  }

  async close(): Promise<void> {
    reportDaemonLogs('control-plane', this.#logs);
    for (const child of this.#running.reverse()) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const ended = once(child, 'exit');
      child.kill('SIGKILL');
      await ended;
    }
    await this.store.close();
  }

  async #spawn(daemon: ProgramKind, flags: readonly string[]): Promise<void> {
    const [program = '', ...before] = [...UNDER_PARENT, process.execPath];
    const child = spawn(program, [...before, await daemonFile(daemon), ...flags]);
    const hear = (chunk: Buffer) => {
      this.#logs[daemon] = (this.#logs[daemon] ?? '') + chunk.toString();
    };
    child.stdout.on('data', hear);
    child.stderr.on('data', hear);
    this.#running.push(child);
  }

  async #ready(): Promise<void> {
    await eventually(
      'the API server is ready',
      async () => {
        if (this.#running[0]?.exitCode !== null) throw new Error(`it ended:\n${this.#logs['apiserver']?.slice(-8000)}`);
        await this.expectServed('/readyz');
      },
      { timeoutMs: 240_000 },
    );
  }

  #serverFlags(port: number): readonly string[] {
    const file = (name: string) => join(this.store.folder, 'pki', name);
    return [
      ...etcdFlags(this.store),
      '--bind-address=::',
      `--secure-port=${port}`,
      `--client-ca-file=${file('ca.crt')}`,
      `--tls-cert-file=${file('apiserver.crt')}`,
      `--tls-private-key-file=${file('apiserver.key')}`,
      `--service-account-key-file=${file('sa.pub')}`,
      `--service-account-signing-key-file=${file('sa.key')}`,
    ];
  }

  #kubeconfigOf(user: string): string {
    const identity = { cert: this.#pem(`clients/${user}.crt`), key: this.#pem(`clients/${user}.key`) };
    return renderKubeconfig({ cluster: 'test', user, server: this.server, authority: this.#pem('ca.crt'), identity });
  }

  #pem(name: string): string {
    return readFileSync(join(this.store.folder, 'pki', name), 'utf8');
  }
}
