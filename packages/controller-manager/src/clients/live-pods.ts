import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';

/**
 * Lists a namespace's pods from the API server, for irreversible decisions that must not trust a cache. Callers that
 * arrive before a list starts share it, so deleting a namespace with a thousand claims costs only a few lists.
 */
export class LivePods {
  readonly #client: ApiClient;
  readonly #signal: AbortSignal;
  readonly #running = new Map<string, Promise<readonly Pod[]>>();
  readonly #next = new Map<string, Promise<readonly Pod[]>>();

  constructor(client: ApiClient, signal: AbortSignal) {
    this.#client = client;
    this.#signal = signal;
  }

  /** The pods, from a list that started after this call. */
  list(namespace: string): Promise<readonly Pod[]> {
    const running = this.#running.get(namespace);
    if (running === undefined) {
      return this.#fetch(namespace);
    }
    const known = this.#next.get(namespace);
    if (known !== undefined) {
      return known;
    }
    const begin = (): Promise<readonly Pod[]> => {
      this.#next.delete(namespace);
      return this.#fetch(namespace);
    };
    const next = running.then(begin, begin);
    this.#next.set(namespace, next);
    return next;
  }

  #fetch(namespace: string): Promise<readonly Pod[]> {
    const list = async (): Promise<readonly Pod[]> => {
      try {
        return (await this.#client.list(resources.pods, { namespace, signal: this.#signal })).items;
      } finally {
        this.#running.delete(namespace);
      }
    };
    const running = list();
    this.#running.set(namespace, running);
    return running;
  }
}
