import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { killChild, spawnChild } from '../../harness/child-process.ts';
import { ControlPlane } from '../../harness/control-plane.ts';
import { daemonFile } from '../../harness/daemon-file.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { ApiClient } from '../apiserver/api-client.ts';
import type { Capture } from '../evidence/capture.ts';
import { type Item, kinds, pathOf, scenarioOf } from './objects.ts';

const limitFlags = ['--kube-api-qps=1000', '--kube-api-burst=1000'];
export const officialFlags = [...limitFlags, '--logging-format=json'];

/** With these, a client of the API server can read a daemon's metrics. */
export const metricsFlags = (home: string): readonly string[] => [
  '--authorization-always-allow-paths=/metrics',
  `--tls-cert-file=${join(home, 'pki/apiserver.crt')}`,
  `--tls-private-key-file=${join(home, 'pki/apiserver.key')}`,
];

/** The objects of one scenario in one cluster. */
export interface Contents {
  /** By uid. */
  readonly present: Map<string, Item>;
  /** Also those that were deleted: events still name them. */
  readonly seen: Map<string, Item>;
  changes: number;
}

/** A Wherry store and API server with Wherry's or the official controllers and scheduler, and a watched copy of its objects. */
export class Side {
  /** Called with each object that was added or changed. */
  onChange: (item: Item) => void = () => {};
  readonly #plane: ControlPlane;
  readonly #client: ApiClient;
  readonly #children: ChildProcess[] = [];
  readonly #daemons: { daemon: string; port: number; logFile: string }[] = [];
  readonly #contents = new Map<string, Contents>();
  readonly #closing = new AbortController();
  #failure: Error | undefined;

  /**
   * @param logs path prefix of the daemons' logs
   * @param moreFlags of the controller-manager
   * @param official folder of the official programs; Wherry's without
   */
  static async start(logs: string, moreFlags: readonly string[], official?: string): Promise<Side> {
    const plane = await ControlPlane.start([]);
    const side = new Side(plane);
    const common = [
      `--kubeconfig=${plane.kubeconfig}`,
      '--leader-elect=false',
      '--bind-address=127.0.0.1',
      ...metricsFlags(plane.home),
    ];
    const managerFlags = [
      `--root-ca-file=${join(plane.home, 'pki/ca.crt')}`,
      `--service-account-private-key-file=${join(plane.home, 'pki/sa.key')}`,
      `--cluster-signing-cert-file=${join(plane.home, 'pki/ca.crt')}`,
      `--cluster-signing-key-file=${join(plane.home, 'pki/ca.key')}`,
      '--allocate-node-cidrs=true',
      '--cluster-cidr=10.244.0.0/16',
      '--node-monitor-period=1s',
      '--horizontal-pod-autoscaler-sync-period=3s',
      '--horizontal-pod-autoscaler-downscale-stabilization=5s',
      '--pvclaimbinder-sync-period=3s',
      '--controllers=*,bootstrapsigner,tokencleaner',
      ...moreFlags,
    ];
    for (const [daemon, flags] of Object.entries({ 'controller-manager': managerFlags, scheduler: [] })) {
      const program =
        official === undefined
          ? [process.execPath, await daemonFile(daemon), ...limitFlags]
          : [join(official, `kube-${daemon}`), ...officialFlags];
      const [port] = await freePorts(1);
      const logFile = `${logs}-${daemon}.log`;
      side.#spawn([...program, ...common, `--secure-port=${port}`, ...flags], logFile);
      side.#daemons.push({ daemon, port, logFile });
    }
    for (const kind of Object.keys(kinds)) {
      side.#watch(kind).catch((error: Error) => side.fail(error));
    }
    return side;
  }

  private constructor(plane: ControlPlane) {
    this.#plane = plane;
    this.#client = new ApiClient(plane.server, plane.credentials());
  }

  credentials(): ReturnType<ControlPlane['credentials']> {
    return this.#plane.credentials();
  }

  /** @throws once a daemon, a watch or the kubelet has failed */
  contents(scenario: string): Contents {
    if (this.#failure !== undefined) {
      throw this.#failure;
    }
    const found = this.#contents.get(scenario) ?? { present: new Map(), seen: new Map(), changes: 0 };
    this.#contents.set(scenario, found);
    return found;
  }

  /**
   * A PATCH is a merge patch.
   * @param tolerated status codes that do not throw
   */
  async send(method: string, path: string, body?: object, tolerated: readonly number[] = []): Promise<Item> {
    const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
    const answer = await this.#client.send({ method, path, headers, ...(body !== undefined && { body }) });
    if (Math.floor(answer.status / 100) === 2 || tolerated.includes(answer.status)) {
      return JSON.parse(`${answer.body}`);
    }
    throw new Error(`${method} ${path}: ${answer.status} ${answer.body}`);
  }

  /** The daemons' logs and metrics so far, and the warnings among the events. */
  async capture(): Promise<Capture> {
    const daemons = this.#daemons.map(async ({ daemon, port, logFile }) => {
      const client = new ApiClient(`https://127.0.0.1:${port}`, this.credentials());
      const { body } = await client.send({ method: 'GET', path: '/metrics' }).finally(() => client.close());
      return { daemon, log: readFileSync(logFile, 'utf8'), metrics: String(body) };
    });
    const { items } = await this.send('GET', `${pathOf('Event')}?fieldSelector=type=Warning`);
    return { daemons: await Promise.all(daemons), events: items };
  }

  fail(error: Error): void {
    if (!this.#closing.signal.aborted) {
      this.#failure ??= error;
    }
  }

  async close(): Promise<void> {
    this.#closing.abort();
    for (const child of this.#children) {
      await killChild(child);
    }
    this.#client.close();
    await this.#plane.close();
  }

  #spawn(command: readonly string[], log: string): void {
    const file = openSync(log, 'w');
    const child = spawnChild(command, { stdio: ['ignore', file, file] });
    closeSync(file);
    child.on('exit', () => this.fail(new Error(`A daemon ended: see ${log}`)));
    this.#children.push(child);
  }

  async #watch(kind: string): Promise<void> {
    const url = `${this.#plane.server}${pathOf(kind)}?watch=true&timeoutSeconds=86400`;
    const request = get(url, { ...this.#plane.credentials(), signal: this.#closing.signal });
    request.on('error', (error) => this.fail(error));
    const [input] = (await once(request, 'response')) as [IncomingMessage];
    // After the loop has thrown, an unhandled error of the stream would hide the first failure.
    for await (const line of createInterface({ input }).on('error', (error) => this.fail(error))) {
      const { type, object } = JSON.parse(line) as { type?: string; object?: Item };
      if (object === undefined || type === 'ERROR') {
        throw new Error(`The watch of ${kind} failed: ${line}`);
      }
      const contents = this.contents(scenarioOf(object));
      const { uid = '' } = object.metadata;
      contents.changes += 1;
      contents.seen.set(uid, object);
      if (type === 'DELETED') {
        contents.present.delete(uid);
      } else {
        contents.present.set(uid, object);
      }
      if (type !== 'DELETED') {
        this.onChange(object);
      }
    }
    throw new Error(`The watch of ${kind} ended`);
  }
}
