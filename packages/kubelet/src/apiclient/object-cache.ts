// Reads the objects that pods refer to, on demand. Concurrent readers share a request, and each reader says how old a
// response may be. There is no informer, because the Node authorizer allows a node only the objects that its pods name.

import {
  type ApiObject,
  type ConfigMap,
  configMapsOf,
  isNotFound,
  type Resource,
  resources,
  type Secret,
  StatusError,
  type Stored,
  secretsOf,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import { waitAtMost } from '../concurrency/deadline.ts';
import type { PodSource } from './pod-source.ts';

interface Entry<T extends ApiObject> {
  /** When the request was sent. The response includes all writes before that. */
  readonly requestedAtMs: number;
  /** While the API server has not answered the request, this falls back to the previous response. */
  response: Promise<Stored<T> | undefined>;
}

/** How long a reader waits if there is an earlier response. Without one it waits as long as the request takes. */
const REFRESH_WAIT_MS_MAX = 5_000;
/** Maximum of cached objects; the oldest is dropped first. */
const ENTRIES_MAX = 2_000;

/** Objects of one resource by key; `notOlderThanMs` is on the clock's monotonic reading. */
export class ObjectCache<T extends ApiObject> {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #resource: Resource<T>;
  readonly #entries = new Map<string, Entry<T>>();

  constructor(client: ApiClient, clock: Clock, resource: Resource<T>) {
    this.#client = client;
    this.#clock = clock;
    this.#resource = resource;
  }

  /** @param namespace '' for a cluster-scoped object */
  get(namespace: string, name: string, notOlderThanMs: number): Promise<Stored<T> | undefined> {
    const key = `${namespace}/${name}`;
    const known = this.#entries.get(key);
    if (known !== undefined && known.requestedAtMs >= notOlderThanMs) {
      return known.response;
    }
    const request = this.#fetch(namespace, name);
    const response = known === undefined ? request : this.#orLast(request, known.response);
    const entry: Entry<T> = { requestedAtMs: this.#clock.monotonicMs(), response };
    setNewest(this.#entries, key, entry, ENTRIES_MAX);
    // A response that comes late serves the next readers. An error reaches the current ones through `response`.
    void Promise.allSettled([request]).then(([{ status }]) => {
      if (status === 'fulfilled') {
        entry.response = request;
      }
    });
    // Failures are not cached: the next reader tries again.
    response.catch(() => {
      if (this.#entries.get(key) !== entry) {
        return;
      }
      this.#entries.delete(key);
      if (known !== undefined) {
        this.#entries.set(key, known);
      }
    });
    return response;
  }

  /** Drops all objects but those with these keys, which are `namespace/name`. */
  retain(keys: ReadonlySet<string>): void {
    for (const key of this.#entries.keys()) {
      if (!keys.has(key)) {
        this.#entries.delete(key);
      }
    }
  }

  async #fetch(namespace: string, name: string): Promise<Stored<T> | undefined> {
    try {
      return await this.#client.get(this.#resource, name, namespace === '' ? {} : { namespace });
    } catch (error) {
      if (isNotFound(error)) {
        return undefined;
      }
      throw error;
    }
  }

  /** Falls back to the last response while the API server is slow, unreachable or failing, so that containers can still restart. */
  async #orLast(request: Entry<T>['response'], last: Entry<T>['response']): Promise<Stored<T> | undefined> {
    const settled = await waitAtMost(this.#clock, REFRESH_WAIT_MS_MAX, Promise.allSettled([request]));
    const outcome = settled?.[0];
    if (outcome?.status === 'fulfilled') {
      return outcome.value;
    }
    if (outcome?.reason instanceof StatusError && outcome.reason.code === 403) {
      throw outcome.reason;
    }
    return last;
  }
}

/** `notOlderThanMs` is on the clock's monotonic reading. undefined: there is no such object. */
export interface References {
  configMap(namespace: string, name: string, notOlderThanMs: number): Promise<ConfigMap | undefined>;
  secret(namespace: string, name: string, notOlderThanMs: number): Promise<Secret | undefined>;
}

/** @param pods when one is deleted, the objects that no other names are dropped */
export function apiReferences(
  client: ApiClient,
  clock: Clock,
  pods?: Pick<PodSource, 'list' | 'onChange'>,
): References {
  const configMaps = new ObjectCache(client, clock, resources.configmaps);
  const secrets = new ObjectCache(client, clock, resources.secrets);
  pods?.onChange(({ kind }) => {
    if (kind !== 'deleted') {
      return;
    }
    const keysOf = (namesOf: typeof secretsOf): ReadonlySet<string> =>
      new Set(pods.list().flatMap((pod) => [...namesOf(pod)].map((name) => `${pod.metadata.namespace}/${name}`)));
    configMaps.retain(keysOf(configMapsOf));
    secrets.retain(keysOf(secretsOf));
  });
  return {
    configMap: (namespace, name, notOlderThanMs) => configMaps.get(namespace, name, notOlderThanMs),
    secret: (namespace, name, notOlderThanMs) => secrets.get(namespace, name, notOlderThanMs),
  };
}
