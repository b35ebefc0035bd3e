// A cluster with further nodes whose kubelets change.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { createClient, loadKubeconfig } from '@wherry/client';
import { Cluster } from '../../../harness/cluster.ts';
import { longTimers } from '../../../harness/long-timers.ts';
import { fetchOfficial } from '../../../harness/official-programs.ts';
import { repository } from '../../../harness/repository.ts';
import { run, succeed } from '../../../harness/run.ts';
import { Life } from './life.ts';
import { TakeoverNode } from './node.ts';
import { csiDriver, IMAGE } from './pods.ts';

/** @param program a `wherry` */
export const kubeletOf = (program: string) => [program, 'daemon', 'exec', 'kubelet', '--stand-in'];
export const wherry = kubeletOf(join(repository, 'wherry'));

export async function officialKubelet(): Promise<readonly string[]> {
  return [join(await fetchOfficial(['kubelet']), 'kubelet')];
}

export class Stage {
  readonly #cluster = new Cluster({ name: 'takeover', nodes: 1, port: 17_797, flags: longTimers });
  readonly #nodes: readonly TakeoverNode[];
  #client;

  constructor(nodes: number) {
    this.#nodes = Array.from({ length: nodes }, (_, index) => new TakeoverNode(index + 2));
  }

  /** @returns one for each node. None has a kubelet yet. */
  async open(): Promise<readonly Life[]> {
    const cluster = this.#cluster;
    await this.close();
    await cluster.up();
    await makeImage(join(cluster.home, 'image'));
    const { connection } = loadKubeconfig(readFileSync(cluster.kubeconfig, 'utf8'), () => '');
    const client = createClient(connection);
    this.#client = client;
    await client.create(resources.csidrivers, csiDriver);
    const { status } = await client.get(resources.nodes, 'node-1');
    const { address } = status.addresses.find(({ type }) => type === 'InternalIP');
    await Promise.all(this.#nodes.map((node) => node.create(cluster, address)));
    return this.#nodes.map((node) => new Life(node, client));
  }

  async close(): Promise<void> {
    await this.#client?.close();
    for (const node of this.#nodes) {
      await node.remove();
    }
    await this.#cluster.down();
    await run('docker', ['rmi', IMAGE]);
    rmSync(this.#cluster.home, { recursive: true, force: true });
  }
}

async function makeImage(folder: string): Promise<void> {
  const root = join(folder, 'root');
  for (const name of ['bin', 'etc', 'tmp']) {
    mkdirSync(join(root, name), { recursive: true });
  }
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/:/bin/sh\n');
  const pack =
    'cp "$(command -v busybox)" bin/busybox; chroot . /bin/busybox --install -s /bin; tar -cf ../image.tar .';
  await succeed('sh', ['-ec', pack], { cwd: root });
  await succeed('docker', ['import', '--change', 'ENV PATH=/bin', join(folder, 'image.tar'), IMAGE]);
}
