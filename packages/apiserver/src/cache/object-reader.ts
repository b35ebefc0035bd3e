import { type ApiObject, type GroupResource, notFound, type Resource, type Stored } from '@wherry/api';
import type { ChangeEvent } from './event.ts';
import type { ResourceCache } from './resource-cache.ts';
import type { WatchCache } from './watch-cache.ts';

/** Reads objects from the watch cache for the server's own components, as upstream's listers do. */
export class ObjectReader {
  readonly #caches = new Map<string, ResourceCache>();
  readonly #watchCache: WatchCache;

  constructor(watchCache: WatchCache) {
    this.#watchCache = watchCache;
  }

  register(resource: GroupResource, cache: ResourceCache): void {
    this.#caches.set(key(resource), cache);
  }

  /** Called when a CustomResourceDefinition is no longer served. */
  forget(resource: GroupResource): void {
    this.#caches.delete(key(resource));
  }

  /** Undefined when the resource has no cache. */
  find(resource: GroupResource): ResourceCache | undefined {
    return this.#caches.get(key(resource));
  }

  cacheOf(resource: GroupResource): ResourceCache {
    const cache = this.find(resource);
    if (cache === undefined) {
      throw new Error(`Resource ${key(resource)} is not served`);
    }
    return cache;
  }

  read<T extends ApiObject>(resource: Resource<T>, namespace: string, name: string): Stored<T> | undefined {
    return this.cacheOf(resource).get(namespace, name)?.object() as Stored<T> | undefined;
  }

  /** Like `read`, but a miss is confirmed by a consistent read. */
  async readFresh<T extends ApiObject>(
    resource: Resource<T>,
    namespace: string,
    name: string,
  ): Promise<Stored<T> | undefined> {
    const cached = this.read(resource, namespace, name);
    if (cached !== undefined) {
      return cached;
    }
    const entry = await this.#watchCache.current(this.cacheOf(resource), namespace, name);
    return entry?.object() as Stored<T> | undefined;
  }

  /**
   * Like `readFresh`, for an object that must exist.
   * @throws StatusError NotFound
   */
  async readExisting<T extends ApiObject>(resource: Resource<T>, namespace: string, name: string): Promise<Stored<T>> {
    const found = await this.readFresh(resource, namespace, name);
    if (found === undefined) {
      throw notFound(resource, name);
    }
    return found;
  }

  *all<T extends ApiObject>(resource: Resource<T>, namespace?: string): Generator<Stored<T>> {
    for (const entry of this.cacheOf(resource).entries(namespace)) {
      yield entry.object() as Stored<T>;
    }
  }

  onChange(resource: GroupResource, listener: (event: ChangeEvent) => void): void {
    this.cacheOf(resource).onChange(listener);
  }
}

function key(resource: GroupResource): string {
  return `${resource.group}/${resource.resource}`;
}
