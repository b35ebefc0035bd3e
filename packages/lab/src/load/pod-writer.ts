import { type Pod, resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { type Pace, REQUEST_TIMEOUT_MS } from './pace.ts';

const EVERY_MS = 200;
const EVERY_MS_MAX = 20_000;

/** No scheduler takes this pod and its nodes do not exist, so it never runs and takes no room. */
const spec: NonNullable<Pod['spec']> = {
  schedulerName: 'none',
  terminationGracePeriodSeconds: 0,
  automountServiceAccountToken: false,
  containers: [{ name: 'none', image: 'none' }],
};

/** Creates a pod, changes it, binds it twice and deletes it, again and again, so that every run has pods to check. */
export class PodWriter {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #namespace: string;
  #isStopped = false;
  #done: Promise<void> | undefined;

  constructor(client: ApiClient, clock: Clock, namespace: string) {
    this.#client = client;
    this.#clock = clock;
    this.#namespace = namespace;
  }

  /** @param isRare whether it always waits for the longest time between two requests */
  start(pace: Pace, isRare: boolean): void {
    this.#done = this.#writeAll(pace, isRare ? EVERY_MS_MAX / EVERY_MS : 1);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#done;
  }

  async #writeAll(pace: Pace, pauses: number): Promise<void> {
    for (;;) {
      for (const request of this.#requests()) {
        if (this.#isStopped) {
          return;
        }
        // The second Binding must fail, and any request may during a fault. What counts is what the watcher sees.
        await withTimeout(this.#clock, REQUEST_TIMEOUT_MS, request).catch(() => undefined);
        for (let left = pauses; left > 0 && !this.#isStopped; left--) {
          await pace.pause(EVERY_MS, EVERY_MS_MAX);
        }
      }
    }
  }

  #requests(): readonly ((signal: AbortSignal) => Promise<unknown>)[] {
    const client = this.#client;
    const namespace = this.#namespace;
    const name = 'changing';
    const bind = (node: string) => (signal: AbortSignal) =>
      client.create(
        resources.bindings,
        { metadata: { name }, target: { kind: 'Node', name: `${namespace}-${node}` } },
        { namespace, signal },
      );
    return [
      (signal) => client.create(resources.pods, { metadata: { name }, spec }, { namespace, signal }),
      (signal) =>
        client.patch(resources.pods, name, { metadata: { labels: { changed: 'yes' } } }, { namespace, signal }),
      bind('first'),
      bind('second'),
      (signal) => client.delete(resources.pods, name, { namespace, signal }),
    ];
  }
}
