// Upstream: k8s.io/client-go/tools/cache/shared_informer.go, SharedInformer.
import { type ApiObject, objectKey } from '@wherry/api';
import { omit } from '@wherry/formats';
import { Indexer, type IndexFunction } from './indexer.ts';

export interface Change<T> {
  readonly kind: 'added' | 'updated' | 'deleted';
  readonly key: string;
  /** The current object; for a deletion, its last known state. */
  readonly object: T;
  readonly previous: T | undefined;
}

/**
 * An eventually consistent, read-only cache of one resource, keyed by `namespace/name`.
 *
 * For each key, the cache goes through a subsequence of the states that the object had on the server, in the same
 * order. States may be skipped while a watch is broken, and an object that is created and deleted in that time is never
 * seen. Two informers are not ordered with respect to each other.
 *
 * Handlers run synchronously, after the cache has been updated, so they must be quick and must not throw: typically
 * they add a key to a work queue. An object that is recreated under the same name (a new uid) is reported as deleted
 * and then added. There is no periodic resync.
 *
 * Objects are shared by all readers and must never be mutated.
 */
export interface Informer<T extends ApiObject> {
  get(key: string): T | undefined;
  list(): T[];
  byIndex(name: string, value: string): T[];
  readonly size: number;
  /**
   * Calls the handler with `added` for every cached object, and then for every change.
   * @returns a function that removes the handler
   */
  onChange(handler: (change: Change<T>) => void): () => void;
  /** Calls the handler whenever `resourceVersion` advances, bookmarks included. */
  onProgress(handler: () => void): () => void;
  readonly hasSynced: boolean;
  /** Resolves once the first complete list is in the cache. */
  synced(signal?: AbortSignal): Promise<void>;
  /** The latest resourceVersion that the cache reflects; 0 before the first list. */
  readonly resourceVersion: bigint;
}

/** The writable side of an informer, filled by a reflector. */
export class InformerCache<T extends ApiObject> implements Informer<T> {
  readonly #objects: Indexer<T>;
  readonly #project: (object: T) => T;
  readonly #changeHandlers = new Set<(change: Change<T>) => void>();
  readonly #progressHandlers = new Set<() => void>();
  readonly #synced = Promise.withResolvers<void>();
  /** While a list is applied, the changes of which the handlers have yet to hear. */
  #heldChanges: Change<T>[] | undefined;
  #hasSynced = false;
  #resourceVersion = 0n;

  constructor(indexers: Readonly<Record<string, IndexFunction<T>>>, project: (object: T) => T) {
    this.#objects = new Indexer(indexers);
    this.#project = project;
  }

  get size(): number {
    return this.#objects.size;
  }

  get hasSynced(): boolean {
    return this.#hasSynced;
  }

  get resourceVersion(): bigint {
    return this.#resourceVersion;
  }

  get(key: string): T | undefined {
    return this.#objects.get(key);
  }

  list(): T[] {
    return this.#objects.values();
  }

  byIndex(name: string, value: string): T[] {
    return this.#objects.byIndex(name, value);
  }

  onChange(handler: (change: Change<T>) => void): () => void {
    this.#changeHandlers.add(handler);
    for (const [key, object] of [...this.#objects.keys()].map((key) => [key, this.#objects.get(key)] as const)) {
      if (object !== undefined) {
        handler({ kind: 'added', key, object, previous: undefined });
      }
    }
    return () => {
      this.#changeHandlers.delete(handler);
    };
  }

  onProgress(handler: () => void): () => void {
    this.#progressHandlers.add(handler);
    return () => {
      this.#progressHandlers.delete(handler);
    };
  }

  async synced(signal?: AbortSignal): Promise<void> {
    if (this.#hasSynced) {
      return;
    }
    if (signal === undefined) {
      return this.#synced.promise;
    }
    signal.throwIfAborted();
    const aborted = Promise.withResolvers<never>();
    const onAbort = () => aborted.reject(signal.reason);
    signal.addEventListener('abort', onAbort, { once: true });
    try {
      await Promise.race([this.#synced.promise, aborted.promise]);
    } finally {
      signal.removeEventListener('abort', onAbort);
    }
  }

  /** Replaces the contents with a complete list, and reports the differences to the handlers. */
  replace(items: readonly T[], resourceVersion: string): void {
    this.replaceProjected(
      items.map((item) => this.project(item)),
      resourceVersion,
    );
  }

  /** The form in which a listed object is cached, which is the cached object if that has the same version. */
  project(item: T): T {
    const cached = this.#objects.get(objectKey(item));
    const isCached = cached !== undefined && cached.metadata?.resourceVersion === item.metadata?.resourceVersion;
    return isCached ? cached : this.#project(item);
  }

  /** Like `replace`, for results of `project`. A long list is projected as it arrives, and never held whole. */
  replaceProjected(items: readonly T[], resourceVersion: string): void {
    // As with upstream's AtomicFIFO, the cache has the whole list before any handler is called.
    const changes: Change<T>[] = [];
    this.#heldChanges = changes;
    const listed = new Set<string>();
    for (const item of items) {
      listed.add(this.upsertProjected(item));
    }
    for (const key of [...this.#objects.keys()]) {
      if (!listed.has(key)) {
        this.remove(key);
      }
    }
    this.#heldChanges = undefined;
    for (const change of changes) {
      this.#notify(change);
    }
    // After a restore of the store, the list is older than the cache was, and the next watch starts from the list.
    if (resourceVersion !== '' && BigInt(resourceVersion) < this.#resourceVersion) {
      this.#resourceVersion = 0n;
    }
    this.progress(resourceVersion);
    if (!this.#hasSynced) {
      this.#hasSynced = true;
      this.#synced.resolve();
    }
  }

  upsert(object: T): void {
    const projected = this.#project(object);
    this.#store(objectKey(projected), projected);
  }

  /**
   * Caches a result of `project`, unless it is the cached object.
   * @returns its key
   */
  upsertProjected(item: T): string {
    const key = objectKey(item);
    if (this.#objects.get(key) !== item) {
      this.#store(key, item);
    }
    return key;
  }

  #store(key: string, projected: T): void {
    const previous = this.#objects.set(key, projected);
    // The object was recreated under the same name: handlers must see the old one deleted first.
    if (previous !== undefined && previous.metadata?.uid !== projected.metadata?.uid) {
      this.#notify({ kind: 'deleted', key, object: previous, previous });
      this.#notify({ kind: 'added', key, object: projected, previous: undefined });
      return;
    }
    this.#notify({ kind: previous === undefined ? 'added' : 'updated', key, object: projected, previous });
  }

  /** @param last the object's final state, from the DELETED event */
  remove(key: string, last?: T): void {
    const previous = this.#objects.delete(key);
    if (previous === undefined) {
      return;
    }
    this.#notify({ kind: 'deleted', key, object: last === undefined ? previous : this.#project(last), previous });
  }

  progress(resourceVersion: string | undefined): void {
    if (resourceVersion === undefined || resourceVersion === '') {
      return;
    }
    const reached = BigInt(resourceVersion);
    if (reached <= this.#resourceVersion) {
      return;
    }
    this.#resourceVersion = reached;
    for (const handler of this.#progressHandlers) {
      handler();
    }
  }

  #notify(change: Change<T>): void {
    if (this.#heldChanges !== undefined) {
      this.#heldChanges.push(change);
      return;
    }
    for (const handler of this.#changeHandlers) {
      handler(change);
    }
  }
}

/** Drops managedFields, which take much memory and which no component reads. */
export function withoutManagedFields<T extends ApiObject>(object: T): T {
  if (object.metadata?.managedFields === undefined) {
    return object;
  }
  return { ...object, metadata: omit(object.metadata, 'managedFields') };
}
