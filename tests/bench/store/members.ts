import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { eventually } from '../../harness/eventually.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { etcdProgram } from '../peers.ts';
import { storeProgram } from './program.ts';

/** Ports of one member. */
export interface MemberPlace {
  readonly name: string;
  readonly client: number;
  /** gRPC over TLS without client certificates. */
  readonly open: number;
  readonly peer: number;
  readonly metrics: number;
}

/** Wherry's members raise their own priority; for a fair comparison every process runs at the same one. */
export const PRIORITY = ['nice', '-n', '-10'];

/** Members of one kind of store, with TLS on every connection, in a temporary folder. */
export class Members {
  readonly kind: 'wherry' | 'etcd';
  readonly folder: string;
  readonly places: readonly MemberPlace[];
  readonly #program: readonly string[];
  readonly #running = new Map<MemberPlace, ChildProcess>();
  /** Cleans up when a benchmark is interrupted. */
  readonly #onExit = () => {
    for (const child of this.#running.values()) {
      child.kill('SIGKILL');
    }
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 });
  };

  /** Makes certificates and finds ports; nothing runs yet. */
  static async make(kind: Members['kind'], count: number, checkout?: string): Promise<Members> {
    const ports = await freePorts(4 * count);
    const places = Array.from({ length: count }, (_, i) => {
      const [client = 0, open = 0, peer = 0, metrics = 0] = ports.slice(4 * i);
      return { name: `m${i}`, client, open: kind === 'etcd' ? client : open, peer, metrics };
    });
    const program =
      kind === 'etcd' ? [await etcdProgram()] : await storeProgram('tests/bench/store/member.ts', checkout);
    const members = new Members(kind, mkdtempSync(join(tmpdir(), `wherry-bench-${kind}-`)), places, program);
    const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
    await ensureTree(join(members.folder, 'pki'), controlPlaneCertificates(names), Date.now());
    return members;
  }

  private constructor(
    kind: Members['kind'],
    folder: string,
    places: readonly MemberPlace[],
    program: readonly string[],
  ) {
    this.#program = program;
    process.once('exit', this.#onExit);
    this.kind = kind;
    this.folder = folder;
    this.places = places;
  }

  startAll(): void {
    for (const place of this.places) {
      this.start(place);
    }
  }

  start(place: MemberPlace): void {
    const number = String(this.places.indexOf(place));
    // etcd logs many errors when h2load disconnects; only its exit matters.
    const errors = this.kind === 'etcd' ? 'ignore' : 'inherit';
    const flags = this.kind === 'etcd' ? this.#etcd(place) : [this.folder, number, JSON.stringify(this.places)];
    const [program = '', ...args] = [...PRIORITY, ...this.#program, ...flags];
    this.#running.set(place, spawn(program, args, { stdio: ['ignore', 'ignore', errors] }));
  }

  pid(place: MemberPlace): number {
    return this.#running.get(place)?.pid ?? 0;
  }

  /** Waits until all members agree on a leader, and returns it. */
  leader(): Promise<MemberPlace> {
    return eventually(
      `${this.kind} has a leader`,
      async () => {
        const has = await this.metric('etcd_server_has_leader');
        const leads = await this.metric('etcd_server_is_leader');
        const leader = this.places[leads.indexOf(1)];
        if (leader === undefined || has.includes(0)) {
          throw new Error(`leading: ${leads}, with a leader: ${has}`);
        }
        return leader;
      },
      { everyMs: 50 },
    );
  }

  /** A metric of every member, in their order. */
  async metric(name: string): Promise<number[]> {
    const line = new RegExp(`^${name} (\\S+)$`, 'm');
    return (await this.ask('metrics')).map((text) => Number(line.exec(text)?.[1] ?? Number.NaN));
  }

  /** Fetches a path from every member's metrics port. */
  ask(path: string): Promise<string[]> {
    return Promise.all(
      this.places.map(async ({ metrics }) => (await fetch(`http://127.0.0.1:${metrics}/${path}`)).text()),
    );
  }

  async revision(): Promise<number> {
    return Math.max(...(await this.metric('etcd_debugging_mvcc_current_revision')));
  }

  async kill(place: MemberPlace): Promise<void> {
    const child = this.#running.get(place);
    this.#running.delete(place);
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) {
      return;
    }
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }

  /** After a fault: restarts a killed member, or resumes a paused one. */
  async revive(place: MemberPlace): Promise<void> {
    const child = this.#running.get(place);
    if (child === undefined) {
      this.start(place);
    } else {
      child.kill('SIGCONT');
    }
    await this.leader();
  }

  async close(): Promise<void> {
    await Promise.all(this.places.map((place) => this.kill(place)));
    process.off('exit', this.#onExit);
    await rm(this.folder, { recursive: true });
  }

  /** Requires no client certificate, because h2load cannot present one. */
  #etcd({ name, client, peer, metrics }: MemberPlace): readonly string[] {
    const url = (port: number) => `https://127.0.0.1:${port}`;
    const pki = (file: string) => join(this.folder, 'pki/etcd', file);
    return [
      `--name=${name}`,
      `--data-dir=${join(this.folder, name)}`,
      `--listen-client-urls=${url(client)}`,
      `--advertise-client-urls=${url(client)}`,
      `--cert-file=${pki('server.crt')}`,
      `--key-file=${pki('server.key')}`,
      `--listen-peer-urls=${url(peer)}`,
      `--initial-advertise-peer-urls=${url(peer)}`,
      `--initial-cluster=${this.places.map((each) => `${each.name}=${url(each.peer)}`).join(',')}`,
      `--peer-cert-file=${pki('peer.crt')}`,
      `--peer-key-file=${pki('peer.key')}`,
      `--peer-trusted-ca-file=${pki('ca.crt')}`,
      '--peer-client-cert-auth',
      `--listen-metrics-urls=http://127.0.0.1:${metrics}`,
      '--log-level=error',
    ];
  }
}

/** Starts both kinds of store, waits for their leaders, runs `work`, and always removes them. */
export async function withBoth<T>(count: number, work: (ours: Members, theirs: Members) => Promise<T>): Promise<T> {
  const made: Members[] = [];
  try {
    for (const kind of ['wherry', 'etcd'] as const) {
      const members = await Members.make(kind, count);
      made.push(members);
      members.startAll();
      await members.leader();
    }
    return await work(made[0] as Members, made[1] as Members);
  } finally {
    for (const members of made) {
      await members.close();
    }
  }
}
