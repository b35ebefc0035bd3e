import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ensureProgram } from './debian.ts';
import { Etcdctl } from './etcdctl.ts';
import { eventually } from './eventually.ts';
import { freePorts, StoreProcesses } from './store-processes.ts';
import { memoryDisk } from './test-folder.ts';

/** One member of Debian's etcd, without TLS, in a temporary directory. */
export class RealEtcd {
  readonly url: string;
  readonly #peerUrl: string;
  readonly dataDir: string;
  #child: ChildProcess | undefined;
  #output = '';

  /** @param dataDir may hold a restored snapshot; it is removed at the end */
  static async start(dataDir: string): Promise<RealEtcd> {
    await ensureProgram('etcd', 'etcd-server');
    const [client, peer] = await freePorts(2);
    const etcd = new RealEtcd(dataDir, `http://127.0.0.1:${client}`, `http://127.0.0.1:${peer}`);
    await etcd.#run();
    return etcd;
  }

  private constructor(dataDir: string, url: string, peerUrl: string) {
    this.dataDir = dataDir;
    this.url = url;
    this.#peerUrl = peerUrl;
  }

  async close(): Promise<void> {
    const child = this.#child;
    if (child !== undefined && child.exitCode === null) {
      const ended = once(child, 'exit');
      child.kill('SIGKILL');
      await ended;
    }
    await rm(this.dataDir, { recursive: true, force: true });
  }

  async #run(): Promise<void> {
    const child = spawn('etcd', [
      `--data-dir=${this.dataDir}`,
      `--listen-client-urls=${this.url}`,
      `--advertise-client-urls=${this.url}`,
      `--listen-peer-urls=${this.#peerUrl}`,
      `--initial-advertise-peer-urls=${this.#peerUrl}`,
      `--initial-cluster=default=${this.#peerUrl}`,
    ]);
    this.#child = child;
    const hear = (chunk: Buffer) => {
      this.#output = (this.#output + chunk.toString()).slice(-4000);
    };
    child.stdout.on('data', hear);
    child.stderr.on('data', hear);
    const etcdctl = await Etcdctl.plain(this.url);
    await eventually('etcd serves', async () => {
      if (child.exitCode !== null) {
        throw new Error(`etcd ended:\n${this.#output}`);
      }
      await etcdctl.lines('endpoint', 'health');
    });
  }
}

/** Members of Debian's etcd with TLS, using the certificates of Wherry's store. */
export async function realEtcd(members: 1 | 3): Promise<StoreProcesses> {
  await ensureProgram('etcd', 'etcd-server');
  await removeLeftovers(memoryDisk);
  const flags = ['--client-cert-auth', '--peer-client-cert-auth', '--log-level=error'];
  const etcd = await StoreProcesses.make(members, flags, ['etcd'], memoryDisk);
  etcd.startAll();
  return etcd;
}

/** Removes the leftovers of killed runs: members whose folders name a process that no longer exists. */
async function removeLeftovers(place: string): Promise<void> {
  for (const name of await readdir(place)) {
    const owner = /^wherry-store-(\d+)-/.exec(name)?.[1];
    if (owner === undefined || existsSync(`/proc/${owner}`)) {
      continue;
    }
    const folder = join(place, name);
    for (const pid of await readdir('/proc')) {
      if (/^\d+$/.test(pid) && (await commandOf(pid)).includes(`--data-dir=${folder}/`)) {
        process.kill(Number(pid), 'SIGKILL');
      }
    }
    await rm(folder, { recursive: true, force: true });
  }
}

/** Empty for a process that has just ended. */
const commandOf = (pid: string): Promise<string> => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');

/** The flags that make `wherry up` use this etcd. */
export function etcdFlags({ folder, members }: StoreProcesses): readonly string[] {
  const pki = (file: string) => join(folder, 'pki', file);
  return [
    `--etcd-servers=${members.map(({ clientUrl }) => clientUrl).join(',')}`,
    `--etcd-cafile=${pki('etcd/ca.crt')}`,
    `--etcd-certfile=${pki('apiserver-etcd-client.crt')}`,
    `--etcd-keyfile=${pki('apiserver-etcd-client.key')}`,
  ];
}
