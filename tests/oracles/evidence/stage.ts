// One side of a scenario: the daemons under test, what they call, and the signs that they have given so far.
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { killChild, spawnChild } from '../../harness/child-process.ts';
import { ControlPlane } from '../../harness/control-plane.ts';
import { daemonFile } from '../../harness/daemon-file.ts';
import { eventually } from '../../harness/eventually.ts';
import { freePorts, StoreProcesses } from '../../harness/store-processes.ts';
import { ApiClient } from '../apiserver/api-client.ts';
import { type Item, kinds, pathOf } from '../controllers/objects.ts';
import { metricsFlags, officialFlags } from '../controllers/side.ts';
import type { Capture, DaemonCapture } from './capture.ts';

/** How a service that a daemon calls fails. */
export type Trouble = 'down' | 'slow' | 'nonsense';

export class Stage implements AsyncDisposable {
  /** The logs of the daemons under test. */
  readonly logs = new Map<string, () => string>();
  api: ApiClient;
  plane: ControlPlane;
  readonly #official: string | undefined;
  readonly #store: StoreProcesses;
  readonly #scraped = new Map<string, ApiClient>();
  readonly #stack = new AsyncDisposableStack();
  #failure: Error | undefined;

  /** @param official the folder of the official programs; Wherry's are tested without it */
  static async open(official?: string): Promise<Stage> {
    return new Stage(await StoreProcesses.make(1), official);
  }

  private constructor(store: StoreProcesses, official: string | undefined) {
    this.#official = official;
    this.#store = this.#stack.adopt(store, () => store.close());
    store.startAll();
  }

  path(name: string): string {
    return join(this.#store.folder, name);
  }

  /** @returns its path */
  file(name: string, content: object): string {
    writeFileSync(this.path(name), JSON.stringify(content));
    return this.path(name);
  }

  /** Starts Wherry's API server on either side, for a test of its clients. */
  async startApi(): Promise<void> {
    this.#use(await ControlPlane.startOn(this.#store, []));
  }

  async testApiServer(flags: readonly string[]): Promise<void> {
    const program = this.#official && join(this.#official, 'kube-apiserver');
    const starting = program
      ? ControlPlane.startOfficial(program, this.#store, [...flags, '--logging-format=json'])
      : ControlPlane.startOn(this.#store, flags);
    this.#use(await starting);
    this.logs.set('apiserver', () => this.plane.serverLog);
    this.#scraped.set('apiserver', this.api);
  }

  async test(daemon: 'scheduler' | 'controller-manager', flags: readonly string[]): Promise<void> {
    const [port] = await freePorts(1);
    const program =
      this.#official === undefined
        ? [process.execPath, await daemonFile(daemon)]
        : [join(this.#official, `kube-${daemon}`), ...officialFlags];
    const child = spawnChild([
      ...program,
      ...[`--kubeconfig=${this.plane.kubeconfig}`, '--leader-elect=false', '--kube-api-qps=1000'],
      ...['--bind-address=127.0.0.1', `--secure-port=${port}`, ...metricsFlags(this.#store.folder)],
      ...flags,
    ]);
    this.#stack.defer(() => killChild(child));
    let log = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk) => {
        log += chunk;
      });
    }
    this.logs.set(daemon, () => log);
    const client = this.#clientOf(`https://127.0.0.1:${port}`);
    this.#scraped.set(daemon, client);
    await eventually(`${daemon} serves`, async () => child.exitCode ?? (await send(client, 'GET', '/metrics')));
    if (child.exitCode !== null) {
      throw new Error(`${daemon} ended:\n${log.slice(-2000)}`);
    }
  }

  /** @returns the port of an HTTPS server on loopback, with a certificate of the cluster's CA */
  async troubledService(trouble: Trouble): Promise<number> {
    const [port] = await freePorts(1);
    if (trouble === 'down') {
      return port;
    }
    const [cert, key] = ['crt', 'key'].map((ending) => readFileSync(this.path(`pki/apiserver.${ending}`)));
    const server = createServer({ cert, key }, (_, response) => {
      if (trouble === 'nonsense') {
        response.writeHead(200, { 'content-type': 'application/json' }).end('nonsense');
      }
    });
    await once(server.listen(port, '127.0.0.1'), 'listening');
    this.#stack.defer(() => server.close().closeAllConnections());
    return port;
  }

  /** In order, each with its `status` if it has one. A kind that the controller oracle lacks needs its `apiVersion`. */
  async create(...items: readonly Item[]): Promise<void> {
    for (const item of items) {
      const { kind, metadata, status, apiVersion = kinds[kind][0] } = item;
      const path =
        kind in kinds ? pathOf(kind, metadata.namespace ?? 'default') : `/apis/${apiVersion}/${kind.toLowerCase()}s`;
      await this.send('POST', path, { apiVersion, ...item });
      if (status !== undefined) {
        await this.send('PATCH', `${path}/${metadata.name}/status`, { status });
      }
    }
  }

  async send(method: string, path: string, body?: object) {
    return JSON.parse(await send(this.api, method, path, body));
  }

  /** Repeats a request until the scenario ends. */
  everySecond(request: () => Promise<unknown>): void {
    const repeat = async (): Promise<void> => {
      while (!this.#stack.disposed) {
        await Promise.all([request(), sleep(1000)]);
      }
    };
    repeat().catch((error: Error) => {
      this.#failure ??= error;
    });
  }

  async capture(): Promise<Capture> {
    if (this.#failure !== undefined) {
      throw this.#failure;
    }
    const daemons: DaemonCapture[] = [];
    for (const [daemon, client] of this.#scraped) {
      daemons.push({ daemon, metrics: await send(client, 'GET', '/metrics'), log: this.logs.get(daemon)() });
    }
    return { daemons, events: (await this.send('GET', pathOf('Event'))).items };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#stack.disposeAsync();
  }

  #use(plane: ControlPlane): void {
    this.plane = this.#stack.adopt(plane, () => plane.close());
    this.api = this.#clientOf(plane.server);
  }

  #clientOf(server: string): ApiClient {
    return this.#stack.adopt(new ApiClient(server, this.plane.credentials()), (client) => client.close());
  }
}

/** A PATCH is a merge patch. */
async function send(client: ApiClient, method: string, path: string, body?: object): Promise<string> {
  const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
  const answer = await client.send({ method, path, headers, body });
  if (Math.floor(answer.status / 100) !== 2) {
    throw new Error(`${method} ${path}: ${answer.status} ${answer.body}`);
  }
  return String(answer.body);
}
