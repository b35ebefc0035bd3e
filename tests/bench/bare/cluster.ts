import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { repository } from '../../harness/repository.ts';
import { testFolder } from '../../harness/test-folder.ts';
import type { Converged, Role, Settings } from './daemons.ts';

export interface Shape extends Pick<Settings, 'nodes' | 'pods'> {
  /** Three stores, two API servers and a balancer. */
  readonly isReplicated: boolean;
}

/** The processes of daemons.ts, connected like those of a cluster. */
export class BareCluster implements AsyncDisposable {
  readonly daemons: { readonly role: Role; readonly child: ChildProcess }[] = [];
  readonly #folder = testFolder('bench-bare');
  readonly #failure = Promise.withResolvers<never>();

  static async prepare(): Promise<BareCluster> {
    const cluster = new BareCluster();
    const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
    rmSync(cluster.#folder, { recursive: true, force: true });
    await ensureTree(join(cluster.#folder, 'pki'), controlPlaneCertificates(names), Date.now());
    return cluster;
  }

  /** Ends when each client has a watch and has made a durable write. */
  async start({ isReplicated, ...size }: Shape): Promise<void> {
    const start = (roles: readonly Role[], upstream: readonly number[]) =>
      Promise.all(roles.map((role) => this.#fork(role, { ...size, folder: this.#folder, upstream })));
    const store = await start(['store'], isReplicated ? await start(['follower', 'follower'], []) : []);
    const servers = await start(isReplicated ? ['apiserver', 'apiserver'] : ['apiserver'], store);
    const clients: readonly Role[] = [
      'controller-manager',
      'scheduler',
      ...(size.nodes > 0 ? (['nodes'] as const) : []),
    ];
    await start(clients, isReplicated ? await start(['balancer'], servers) : servers);
  }

  /** Creates the pods, and waits until all are Ready. */
  fill(): Promise<Converged> {
    this.#child('controller-manager').send('fill');
    return this.#message(this.#child('nodes'));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // All are stopped first, because each would print an error at the end of another.
    for (const { child } of this.daemons) child.removeAllListeners('exit').kill('SIGSTOP');
    for (const { child } of this.daemons) if (child.kill('SIGKILL')) await once(child, 'exit');
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #fork(role: Role, settings: Settings): Promise<number> {
    const env = { ...process.env, NODE_COMPILE_CACHE: join(repository, '.cache/compile') };
    const child = fork(join(import.meta.dirname, 'daemons.ts'), [role, JSON.stringify(settings)], { env });
    child.on('exit', (code, signal) => this.#failure.reject(new Error(`The bare ${role} ended: ${code ?? signal}`)));
    this.daemons.push({ role, child });
    return this.#message(child);
  }

  #child(role: Role): ChildProcess {
    const found = this.daemons.find((daemon) => daemon.role === role);
    if (found === undefined) throw new Error(`The bare ${role} was not started`);
    return found.child;
  }

  async #message<T>(child: ChildProcess): Promise<T> {
    const [message] = await Promise.race([once(child, 'message'), this.#failure.promise]);
    return message;
  }
}
