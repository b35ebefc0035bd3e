import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';

/**
 * The pods of a namespace as the server has them now, for decisions that cannot be taken back. Many want to know that at
 * once when a namespace goes: whoever asks before a list has begun shares it, so that a thousand questions cost a few.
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

  /** Not older than the call. */
  of(namespace: string): Promise<readonly Pod[]> {
    const running = this.#running.get(namespace);
    if (running === undefined) return this.#list(namespace);
    const known = this.#next.get(namespace);
    if (known !== undefined) return known;
    const begin = (): Promise<readonly Pod[]> => {
      this.#next.delete(namespace);
      return this.#list(namespace);
    };
    const next = running.then(begin, begin);
    this.#next.set(namespace, next);
    return next;
  }

  #list(namespace: string): Promise<readonly Pod[]> {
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
