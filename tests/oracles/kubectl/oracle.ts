import { cpSync, globSync, lstatSync, mkdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { resources } from '@wherry/api';
import { type ApiClient, collectionPath } from '@wherry/client';
import { MockProxy } from '../../../packages/client/src/testing/mock-proxy.ts';
import { Discovery } from '../../../packages/kubectl/src/session/discovery.ts';
import { clientOf } from '../../harness/acknowledged-writer.ts';
import type { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import type { Case } from './cases.ts';
import { Front } from './front.ts';
import { normalise, normaliseObjects, normaliseOutput } from './normalise.ts';
import { createObjects, files, readObjects, takeObjects } from './objects.ts';

const functions = readFileSync(join(import.meta.dirname, 'functions.sh'), 'utf8');

const proxyVariables = ['HTTPS_PROXY', 'HTTP_PROXY', 'NO_PROXY'].flatMap((name) => [name, name.toLowerCase()]);

/** Leaves only the API server to act on objects, and creates those that all cases share. */
export async function prepare(cluster: Cluster): Promise<void> {
  for (const daemon of ['scheduler-1', 'controller-manager-1']) {
    await cluster.wherryOk(['daemon', 'kill', daemon]);
  }
  await cluster.withClient(async (client) => {
    await createObjects(client, new Discovery(client), readObjects(['shared']));
    for (const type of ['widgets', 'podmetrics', 'nodemetrics']) {
      await eventually(`${type} are served`, () => new Discovery(client).find(type));
    }
  });
}

/** Runs cases one at a time, each from the same objects and files. */
export class Oracle {
  readonly #cluster: Cluster;
  readonly #kubectl: string;
  readonly #client: ApiClient;
  readonly #discovery: Discovery;
  readonly #front: Front;
  readonly #url: Promise<string>;
  readonly #folder: string;
  readonly #proxy = new MockProxy();
  readonly #proxyAddress = this.#proxy.listen();

  constructor(cluster: Cluster, kubectl: string) {
    this.#cluster = cluster;
    this.#kubectl = kubectl;
    this.#client = clientOf(cluster.kubeconfig);
    this.#discovery = new Discovery(this.#client);
    this.#folder = join(cluster.home, 'case');
    this.#front = new Front(cluster.credentials(), join(this.#folder, 'container'));
    this.#url = this.#front.listen();
  }

  async close(): Promise<void> {
    this.#front.close();
    this.#proxy.close();
    await this.#client.close();
  }

  /** @returns the line's effects, and its standard error, which is not compared */
  async run(program: 'kubectl' | 'wherry', { line, given }: Case) {
    const client = this.#client;
    const front = this.#front;
    const folder = this.#folder;
    rmSync(folder, { recursive: true, force: true });
    cpSync(files, folder, { recursive: true });
    const environment = await this.#environment(program);
    const before = readFiles(folder);
    front.written.clear();
    front.streams.length = 0;
    this.#proxy.requests.length = 0;
    const revision = Number((await client.list(resources.namespaces)).metadata.resourceVersion);
    for (const resource of await createObjects(client, this.#discovery, readObjects(given))) {
      front.written.add(collectionPath(resource));
    }
    const { stdout, stderr } = await run('bash', ['-c', `${functions}\n${line}`], { cwd: folder, environment });
    const effects = {
      output: normaliseOutput(stdout).split('\n'),
      objects: normaliseObjects(await takeObjects(client, front.written, revision)),
      streams: front.streams.map(normalise).sort(),
      proxied: [...new Set(this.#proxy.requests)].sort(),
      files: Object.fromEntries(
        Object.entries({ ...Object.fromEntries(Object.keys(before).map((path) => [path, null])), ...readFiles(folder) })
          .filter(([path, content]) => before[path] !== content)
          .map(([path, content]) => [path, content && normalise(content).split('\n')]),
      ),
    };
    return { effects, stderr };
  }

  async #environment(program: string) {
    const home = join(this.#cluster.home, 'home');
    mkdirSync(home, { recursive: true });
    const kubeconfig = {
      clusters: [{ name: 'front', cluster: { server: await this.#url } }],
      users: [{ name: 'nobody', user: {} }],
      contexts: [{ name: 'work', context: { cluster: 'front', user: 'nobody', namespace: 'work' } }],
      'current-context': 'work',
    };
    writeFileSync(join(home, 'kubeconfig'), JSON.stringify(kubeconfig));
    const { server, ...pems } = this.#cluster.credentials();
    for (const [name, pem] of Object.entries(pems)) {
      writeFileSync(join(home, `${name}.pem`), pem);
    }
    return {
      PROGRAM: program === 'kubectl' ? this.#kubectl : join(repository, 'wherry'),
      PATH: `${dirname(this.#kubectl)}:${process.env.PATH}`,
      HOME: home,
      KUBE_EDITOR: 'true',
      // kubectl spends a quarter of a short call on collecting garbage.
      GOGC: 'off',
      GOMEMLIMIT: '512MiB',
      TMPDIR: home,
      WHERRY_HOME: home,
      KUBECONFIG: join(home, 'kubeconfig'),
      FRONT: await this.#url,
      SERVER: server,
      PROXY: await this.#proxyAddress,
      ...Object.fromEntries(proxyVariables.map((name) => [name, undefined])),
      // kubectl's server when it has no kubeconfig, in place of localhost:8080.
      KUBERNETES_MASTER: `${await this.#url}/down`,
      KUBERNETES_SERVICE_HOST: undefined,
    };
  }
}

/** Each file's mode and content, or a link's target. */
function readFiles(folder: string): Record<string, string> {
  return Object.fromEntries(
    globSync(['**/*', '**/.*'], { cwd: folder }).map((name) => {
      const path = join(folder, name);
      const stats = lstatSync(path);
      if (stats.isSymbolicLink()) {
        return [name, `link to ${readlinkSync(path)}`];
      }
      return [name, `mode ${stats.mode.toString(8)}\n${stats.isFile() ? readFileSync(path, 'latin1') : ''}`];
    }),
  );
}
