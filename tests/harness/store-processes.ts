import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { createStoreClient, networkConnector, type StoreClient } from '@wherry/store/client';
import { spawnChild } from './child-process.ts';
import { daemonFile } from './daemon-file.ts';
import { reportDaemonLogs } from './daemon-logs.ts';
import { DEADLINE_MS } from './deadline.ts';

interface Member {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly metricsUrl: string;
}

/** The tests start members with wrong flags, data or identities, and fill their disks. */
const PROVOKED_ERRORS = [
  'start failed',
  'discovery failed',
  'cannot go on',
  'peer refused us',
  'disconnected from a peer that lost its data',
];

/** Store members as separate processes, with certificates and data directories in a temporary folder. */
export class StoreProcesses {
  readonly folder: string;
  members: readonly Member[];
  readonly #running = new Map<string, ChildProcess>();
  readonly #clients = new Set<StoreClient>();
  readonly #flags: readonly string[];
  readonly #program: readonly string[];
  /** The combined output of the members. */
  output = '';

  /**
   * @param program runs a member, instead of Wherry's store
   * @param place the parent of the temporary folder
   */
  static async make(
    count: number,
    flags: readonly string[] = [],
    program?: readonly string[],
    place = tmpdir(),
  ): Promise<StoreProcesses> {
    const folder = await mkdtemp(join(place, `wherry-store-${process.pid}-`));
    const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
    await ensureTree(join(folder, 'pki'), controlPlaneCertificates(names), Date.now());
    const places = await freePlaces(count);
    const members = places.map((place, i) => ({ name: `store-${i + 1}`, ...place }));
    return new StoreProcesses(folder, members, flags, program ?? [process.execPath, await daemonFile('store')]);
  }

  private constructor(
    folder: string,
    members: readonly Member[],
    flags: readonly string[],
    program: readonly string[],
  ) {
    this.folder = folder;
    this.members = members;
    this.#flags = flags;
    this.#program = program;
  }

  /** Gives members other addresses, from their next start on. */
  async move(...indexes: readonly number[]): Promise<void> {
    const places = await freePlaces(indexes.length);
    this.members = this.members.map((member, i) => ({ ...member, ...places[indexes.indexOf(i)] }));
  }

  /** @param flags additional flags, which override the defaults */
  start(index: number, ...flags: readonly string[]): void {
    const { name, clientUrl, peerUrl, metricsUrl } = this.#member(index);
    const pki = (file: string) => join(this.folder, 'pki', 'etcd', file);
    const more = [...this.#flags, ...flags];
    const given = new Set(more.map((flag) => flag.split('=')[0]));
    const usual = [
      `--name=${name}`,
      `--data-dir=${join(this.folder, name)}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=${this.members.map((member) => `${member.name}=${member.peerUrl}`).join(',')}`,
      `--listen-metrics-urls=${metricsUrl}`,
      `--cert-file=${pki('server.crt')}`,
      `--key-file=${pki('server.key')}`,
      `--trusted-ca-file=${pki('ca.crt')}`,
      `--peer-cert-file=${pki('peer.crt')}`,
      `--peer-key-file=${pki('peer.key')}`,
      `--peer-trusted-ca-file=${pki('ca.crt')}`,
    ];
    const args = [...usual.filter((flag) => !given.has(flag.split('=')[0])), ...more];
    const child = spawnChild([...this.#program, ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
    const hear = (chunk: Buffer) => {
      this.output += chunk.toString();
    };
    child.stdout?.on('data', hear);
    child.stderr?.on('data', hear);
    this.#running.set(name, child);
  }

  startAll(): void {
    for (const index of this.members.keys()) {
      this.start(index);
    }
  }

  pid(index: number): number {
    return this.#running.get(this.#member(index).name)?.pid ?? 0;
  }

  /**
   * Signals a member and waits for it to exit.
   * @returns its exit code, or null after SIGKILL
   */
  async stop(index: number, signal: NodeJS.Signals): Promise<number | null> {
    const { name } = this.#member(index);
    const child = this.#running.get(name);
    if (child === undefined) {
      return null;
    }
    this.#running.delete(name);
    if (child.exitCode !== null || child.signalCode !== null) {
      return child.exitCode;
    }
    const ended = once(child, 'exit');
    child.kill(signal);
    return (await ended)[0] as number | null;
  }

  /** Waits until one of the `asked` members reports that it is the leader, and returns it. */
  async leader(asked: readonly number[] = [...this.members.keys()]): Promise<number> {
    const endMs = Date.now() + DEADLINE_MS;
    while (Date.now() < endMs) {
      for (const index of asked) {
        const text = await fetch(`${this.#member(index).metricsUrl}/metrics`, {
          signal: AbortSignal.timeout(2_000),
        }).then(
          (response) => response.text(),
          () => '',
        );
        if (/^etcd_server_is_leader 1$/m.test(text)) {
          return index;
        }
      }
      await sleep(50);
    }
    throw new Error(`No member is the leader within ${DEADLINE_MS} ms:\n${this.output.slice(-3000)}`);
  }

  /** Waits for a member to exit by itself. */
  async ended(index: number): Promise<number | null> {
    const child = this.#running.get(this.#member(index).name);
    if (child === undefined || child.exitCode !== null) {
      return child?.exitCode ?? null;
    }
    return (await once(child, 'exit'))[0] as number | null;
  }

  /** @param identity a certificate of the folder's `pki/` */
  async client(identity = 'apiserver-etcd-client', requestTimeoutMs = 10_000): Promise<StoreClient> {
    const client = createStoreClient({
      balancing: 'leaderOnly',
      endpoints: this.members.map((member) => member.clientUrl),
      connector: networkConnector(await this.tls(identity)),
      clock: systemClock,
      random: systemRandom,
      logger: silentLogger,
      requestTimeoutMs,
    });
    this.#clients.add(client);
    return client;
  }

  async tls(identity = 'apiserver-etcd-client'): Promise<{ ca: string; cert: string; key: string }> {
    const read = (file: string) => readFile(join(this.folder, 'pki', file), 'utf8');
    const [ca, cert, key] = await Promise.all([read('etcd/ca.crt'), read(`${identity}.crt`), read(`${identity}.key`)]);
    return { ca, cert, key };
  }

  async close(): Promise<void> {
    reportDaemonLogs('of stores', { store: this.output }, PROVOKED_ERRORS);
    for (const client of this.#clients) {
      await client.close();
    }
    await Promise.all(this.members.map((_, index) => this.stop(index, 'SIGKILL')));
    await rm(this.folder, { recursive: true });
  }

  #member(index: number): Member {
    const member = this.members[index];
    if (member === undefined) {
      throw new Error(`There is no member ${index}`);
    }
    return member;
  }
}

async function freePlaces(count: number): Promise<Omit<Member, 'name'>[]> {
  const ports = await freePorts(count * 3);
  return Array.from({ length: count }, (_, i) => ({
    clientUrl: `https://127.0.0.1:${ports[i * 3]}`,
    peerUrl: `https://127.0.0.1:${ports[i * 3 + 1]}`,
    metricsUrl: `http://127.0.0.1:${ports[i * 3 + 2]}`,
  }));
}

/**
 * Above 10080, to which `fetch` refuses to connect, and the default ports of Kubernetes' daemons (up to 10259). Below the
 * tests' fixed ports (from 17,000), those that `wherry up` picks, and those of outgoing connections.
 */
const PORTS = { from: 10_300, count: 3_350 } as const;

/**
 * Reserves ports until this process exits, even while no server listens on them. It holds a second port for each as a
 * lock, which concurrent suites would need too.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let tries = 0; ports.length < count; tries++) {
    if (tries > 10 * PORTS.count) {
      throw new Error(`Cannot find ${count} free ports from ${PORTS.from} on`);
    }
    const port = PORTS.from + randomInt(PORTS.count);
    if ((await listen(port + PORTS.count)) === undefined) {
      continue;
    }
    const probe = await listen(port);
    if (probe === undefined) {
      continue;
    }
    probe.close();
    ports.push(port);
  }
  return ports;
}

/** @returns undefined when the port is taken */
function listen(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy()).unref();
  return new Promise((resolve) => {
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
