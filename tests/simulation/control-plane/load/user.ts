import {
  type ApiObject,
  type ConfigMap,
  controllerReference,
  isAlreadyExists,
  isNotFound,
  objectKey,
  type Resource,
  resources,
  StatusError,
} from '@wherry/api';
import type { ApiClient, PropagationPolicy } from '@wherry/client';
import type { Random } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';

const RETRY_MS = 500;

export interface UserParts {
  readonly client: ApiClient;
  readonly random: Random;
  readonly timeline: Timeline;
  readonly trace: Trace;
}

/** A simulated user who retries each request until it succeeds or is permanently rejected. */
export class User {
  readonly random: Random;
  readonly #parts: UserParts;
  readonly #wanted = new Map<string, ApiObject>();

  constructor(parts: UserParts) {
    this.#parts = parts;
    this.random = parts.random;
  }

  /** The objects that this user created and has not deleted, which must therefore exist: `kind namespace/name`. */
  get wanted(): Iterable<string> {
    return this.#wanted.keys();
  }

  pick<T>(values: readonly T[]): T {
    return values[this.random.integer(values.length)] as T;
  }

  between(least: number, most: number): number {
    return least + this.random.integer(most - least + 1);
  }

  /** A random interval with this mean: mostly shorter, and at most three times as long. */
  around(meanMs: number): number {
    const share = this.random.next();
    return 3 * share * share * meanMs;
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => void this.#parts.timeline.after(ms, resolve));
  }

  async create<T extends ApiObject>(resource: Resource<T>, object: T): Promise<void> {
    const what = `create ${resource.resource} ${objectKey(object)}`;
    await this.#insist(what, isAlreadyExists, () => this.#parts.client.create(resource, object));
    this.#wanted.set(`${resource.kind} ${objectKey(object)}`, object);
  }

  /** Creates a ConfigMap that must be garbage collected with its owner, and not before. */
  async createOwned<T extends ApiObject>(resource: Resource<T>, { metadata = {} }: T, map: ConfigMap): Promise<void> {
    const { name = '', namespace = '' } = metadata;
    await this.#insist(`create configmaps ${objectKey(map)}`, isAlreadyExists, async () => {
      const owner = await this.#parts.client.get(resource, name, { namespace });
      const ownerReferences = [controllerReference(resource, owner)];
      await this.#parts.client.create(resources.configmaps, { ...map, metadata: { ...map.metadata, ownerReferences } });
    });
    this.#wanted.set(`ConfigMap ${objectKey(map)}`, map);
  }

  /** Sends a merge patch; does nothing if the object is gone. */
  async patch(resource: Resource, namespace: string, name: string, patch: object): Promise<void> {
    const scope = namespace === '' ? {} : { namespace };
    const what = `patch ${resource.resource} ${name} ${JSON.stringify(patch)}`;
    await this.#insist(what, isNotFound, () => this.#parts.client.patch(resource, name, patch, scope));
  }

  /** Returns when the object and its blocking dependents are gone. */
  async delete(resource: Resource, namespace: string, name: string, how?: PropagationPolicy): Promise<void> {
    const scope = namespace === '' ? {} : { namespace };
    const policy = how === undefined ? {} : { propagationPolicy: how };
    const { client } = this.#parts;
    for (const [key, { metadata }] of this.#wanted) {
      if (metadata?.namespace === name && resource.kind === 'Namespace') {
        this.#wanted.delete(key);
      }
    }
    this.#wanted.delete(`${resource.kind} ${objectKey({ metadata: { name, ...scope } })}`);
    const what = `delete ${resource.resource} ${name} ${how ?? ''}`;
    await this.#insist(what, isNotFound, () => client.delete(resource, name, { ...scope, ...policy }));
    await this.#insist(`see ${name} gone`, isNotFound, async () => {
      await client.get(resource, name, scope);
      throw new Error('still there');
    });
  }

  /** Tries once, without retries: an eviction may rightly be refused. */
  async tryTo(what: string, work: (client: ApiClient) => Promise<unknown>): Promise<boolean> {
    const { client, trace } = this.#parts;
    try {
      await work(client);
      trace.note([5], () => `user: ${what}`);
      return true;
    } catch (error) {
      trace.note([6], () => `user: ${what}: ${String(error)}`);
      return false;
    }
  }

  async #insist(what: string, isDone: (error: unknown) => boolean, work: () => Promise<unknown>): Promise<void> {
    const { trace, timeline } = this.#parts;
    for (;;) {
      try {
        await work();
        trace.note([7], () => `user: ${what}`);
        return;
      } catch (error) {
        if (isDone(error)) {
          return;
        }
        if (error instanceof StatusError && (error.code === 422 || error.code === 400)) {
          timeline.fail(error);
        }
        await this.wait(RETRY_MS);
      }
    }
  }
}
