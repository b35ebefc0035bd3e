import type { ChildProcess } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { renderKubeconfig } from '@wherry/pki';
import type { ProgramKind } from '../../packages/cli/src/state/daemon-spec.ts';
import { killChild, spawnChild } from './child-process.ts';
import { onEtcd } from './cluster.ts';
import { daemonFile } from './daemon-file.ts';
import { reportDaemonLogs } from './daemon-logs.ts';
import { eventually } from './eventually.ts';
import { KubectlUser } from './kubectl-user.ts';
import { etcdFlags, realEtcd } from './real-etcd.ts';
import { freePorts, StoreProcesses } from './store-processes.ts';

const officialFlags = [
  '--bind-address=127.0.0.1',
  '--service-account-issuer=https://kubernetes.default.svc',
  '--service-cluster-ip-range=10.96.0.0/16',
  '--authorization-mode=RBAC',
];

/** A store and an API server, and clients of it, run with flags that `wherry up` does not give. */
export class ControlPlane extends KubectlUser {
  readonly store: StoreProcesses;
  readonly server: string;
  override readonly home: string;
  override readonly kubeconfig: string;
  readonly #running: ChildProcess[] = [];
  readonly #logs: Record<string, string> = {};

  #ownsStore = false;

  /** @param flags of the API server */
  static async start(flags: readonly string[]): Promise<ControlPlane> {
    const store = await (onEtcd ? realEtcd(1) : StoreProcesses.make(1));
    if (!onEtcd) {
      store.startAll();
    }
    const plane = await ControlPlane.startOn(store, flags);
    plane.#ownsStore = true;
    return plane;
  }

  /** Starts Wherry's API server on a store that the caller closes. */
  static async startOn(store: StoreProcesses, flags: readonly string[]): Promise<ControlPlane> {
    const [port = 0] = await freePorts(1);
    const plane = new ControlPlane(store, `https://[::1]:${port}`);
    const program = [process.execPath, await daemonFile('apiserver')];
    plane.#spawn('apiserver', [...program, '--bind-address=::', ...plane.#serverFlags(port), ...flags]);
    await plane.#ready();
    return plane;
  }

  /** Starts the official kube-apiserver on a store that the caller closes. */
  static async startOfficial(program: string, store: StoreProcesses, flags: readonly string[]): Promise<ControlPlane> {
    const [port = 0] = await freePorts(1);
    const plane = new ControlPlane(store, `https://127.0.0.1:${port}`);
    plane.#spawn('kube-apiserver', [program, ...officialFlags, ...plane.#serverFlags(port), ...flags]);
    await plane.#ready();
    return plane;
  }

  private constructor(store: StoreProcesses, server: string) {
    super();
    this.store = store;
    this.home = store.folder;
    this.server = server;
    this.kubeconfig = join(store.folder, `kubeconfig-${new URL(server).port}`);
    writeFileSync(this.kubeconfig, this.#kubeconfigOf('admin'));
  }

  /**
   * Starts a daemon that is an API client.
   * @param user whose credentials it uses
   */
  async run(daemon: ProgramKind, user: string, flags: readonly string[]): Promise<void> {
    const kubeconfig = join(this.home, `${daemon}.conf`);
    writeFileSync(kubeconfig, this.#kubeconfigOf(user));
    this.#spawn(daemon, [process.execPath, await daemonFile(daemon), `--kubeconfig=${kubeconfig}`, ...flags]);
  }

  get serverLog(): string {
    return this.#logs['apiserver'] ?? this.#logs['kube-apiserver'] ?? '';
  }

  /** The administrator's credentials. */
  credentials(): { readonly ca: string; readonly cert: string; readonly key: string } {
    return { ca: this.#pem('ca.crt'), cert: this.#pem('clients/admin.crt'), key: this.#pem('clients/admin.key') };
  }

  async close(): Promise<void> {
    // The log of the official server is no fault of Wherry's.
    const { 'kube-apiserver': _, ...ours } = this.#logs;
    reportDaemonLogs('control-plane', ours);
    for (const child of this.#running.reverse()) {
      await killChild(child);
    }
    if (this.#ownsStore) {
      await this.store.close();
    }
  }

  #spawn(daemon: string, command: readonly string[]): void {
    const child = spawnChild(command);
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
        if (this.#running[0]?.exitCode !== null) {
          throw new Error(`it ended:\n${Object.values(this.#logs).join('').slice(-8000)}`);
        }
        await this.expectServed('/readyz');
      },
      { timeoutMs: 240_000 },
    );
  }

  #serverFlags(port: number): readonly string[] {
    const file = (name: string) => join(this.store.folder, 'pki', name);
    return [
      ...etcdFlags(this.store),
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
