import { setTimeout as sleep } from 'node:timers/promises';
import { isPodReady, type Pod, type PodSpec, resources, StatusError } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { eventually } from '../../harness/eventually.ts';

const PODS_PER_DEPLOYMENT = 500;
const STARTS_PER_SECOND = 5;
/** The wait for the last of the timed pods. */
const START_MS_MAX = 30_000;
const RETRIES_SHOWN = 10;

const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 10 };
const spec: PodSpec = {
  terminationGracePeriodSeconds: 1,
  containers: [{ name: 'main', image: 'any:1', readinessProbe }],
};

/** The pods of the scale benchmark. Watches none but the few whose start it times. */
export class Workload {
  /** As the Deployments last reported. */
  ready = 0;
  /** Requests that failed and were repeated. */
  retries = 0;
  readonly #client: ApiClient;
  readonly #signal: AbortSignal;
  #wanted = 0;

  constructor(client: ApiClient, signal: AbortSignal) {
    this.#client = client;
    this.#signal = signal;
  }

  /** Adds Deployments until there are `count` pods, and waits until all are Ready. */
  async growTo(count: number): Promise<void> {
    const options = { namespace: 'default', signal: this.#signal };
    while (this.#wanted < count) {
      const replicas = Math.min(PODS_PER_DEPLOYMENT, count - this.#wanted);
      const labels = { app: `fill-${this.#wanted}` };
      const template = { metadata: { labels }, spec };
      const object = {
        metadata: { name: labels.app },
        spec: { replicas, selector: { matchLabels: labels }, template },
      };
      await this.#retried(() => this.#client.create(resources.deployments, object, options));
      this.#wanted += replicas;
    }
    while (this.ready < count) {
      // A list of 300 Deployments has 1 MB, so it is rare until the end is near.
      await sleep(Math.min(5_000, Math.max(500, count - this.ready)), undefined, options);
      await this.#retried(async () => {
        const { items } = await this.#client.list(resources.deployments, options);
        this.ready = items.reduce((sum, { status }) => sum + (status?.readyReplicas ?? 0), 0);
      });
    }
  }

  /**
   * Creates pods at a steady rate in a new namespace, as upstream does to measure their startup in a full cluster.
   * @returns for each the milliseconds from its first request until it was seen Ready, or Infinity
   */
  async timeStarts(namespace: string, seconds: number): Promise<readonly number[]> {
    const done = new AbortController();
    const options = { namespace, signal: AbortSignal.any([this.#signal, done.signal]) };
    const sentMs = new Map<string, number>();
    const tookMs = new Map<string, number>();
    const watch = async () => {
      for await (const { object } of this.#client.watch<Pod>(resources.pods, options)) {
        const { name } = object.metadata;
        if (isPodReady(object) && !tookMs.has(name)) {
          tookMs.set(name, performance.now() - (sentMs.get(name) ?? 0));
        }
      }
      throw new Error('The watch ended');
    };
    const create = (name: string) => this.#client.create(resources.pods, { metadata: { name }, spec }, options);
    // They end by the abort.
    const work = [Promise.allSettled([this.#retried(watch, options.signal)])];
    try {
      for (let index = 0; index < seconds * STARTS_PER_SECOND; index++) {
        await sleep(1000 / STARTS_PER_SECOND, undefined, options);
        sentMs.set(`pod-${index}`, performance.now());
        work.push(Promise.allSettled([this.#retried(() => create(`pod-${index}`), options.signal)]));
      }
      const endMs = performance.now() + START_MS_MAX;
      while (tookMs.size < sentMs.size && performance.now() < endMs) {
        await sleep(100, undefined, options);
      }
    } finally {
      done.abort();
      await Promise.all(work);
    }
    return [...sentMs.keys()].map((name) => tookMs.get(name) ?? Number.POSITIVE_INFINITY);
  }

  /** Creates a namespace, and waits until it admits pods. */
  async addNamespace(namespace: string): Promise<void> {
    await this.#client.create(resources.namespaces, { metadata: { name: namespace } });
    await eventually('a ServiceAccount', () => this.#client.get(resources.serviceaccounts, 'default', { namespace }));
  }

  /** Repeats a request until it succeeds or the run ends: an overloaded or killed server fails some. */
  async #retried(request: () => Promise<unknown>, signal = this.#signal): Promise<void> {
    for (;;) {
      try {
        await request();
        return;
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof StatusError && error.reason === 'AlreadyExists') {
          return;
        }
        if (this.retries++ < RETRIES_SHOWN) {
          process.stderr.write(`  repeating a request: ${error}\n`);
        }
        await sleep(250, undefined, { signal });
      }
    }
  }
}
