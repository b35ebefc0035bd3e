import { type ApiObject, objectKey } from '@wherry/api';
import type { SimulatedCluster } from '@wherry/simulation';

/** One write, in the order of the store. */
export interface Written {
  readonly kind: string;
  /** `namespace/name`, or the name. */
  readonly key: string;
  readonly revision: number;
  /** Undefined if the write deleted the object. */
  readonly now: ApiObject | undefined;
  readonly before: ApiObject | undefined;
}

/**
 * Every object as the store has it. Unlike a cache, it reports each write immediately and in order.
 */
export class StoredObjects {
  readonly #kinds = new Map<string, Map<string, ApiObject>>();
  readonly #byStoreKey = new Map<string, ApiObject>();
  readonly #byRevision = new Map<number, ApiObject>();
  readonly #cluster: SimulatedCluster;
  readonly #listeners = new Set<(written: Written) => void>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    cluster.store.followWrites(({ key, value, revision }) => {
      const now = value && objectIn(value, revision);
      const before = this.#byStoreKey.get(key);
      const known = now ?? before;
      if (known?.kind === undefined) {
        return;
      }
      this.#keep(key, known.kind, now, before);
      this.#byRevision.set(revision, known);
      const written = { kind: known.kind, key: objectKey(known), revision, now, before };
      for (const listener of this.#listeners) {
        listener(written);
      }
    });
  }

  /** @returns a function that unsubscribes */
  onWrite(listener: (written: Written) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  #keep(storeKey: string, kind: string, now: ApiObject | undefined, before: ApiObject | undefined): void {
    const objects = this.#kinds.get(kind) ?? new Map<string, ApiObject>();
    this.#kinds.set(kind, objects);
    if (now === undefined) {
      this.#byStoreKey.delete(storeKey);
      objects.delete(objectKey(before ?? {}));
    } else {
      this.#byStoreKey.set(storeKey, now);
      objects.set(objectKey(now), now);
    }
  }

  list<T extends ApiObject>(kind: string): T[] {
    return [...(this.#kinds.get(kind)?.values() ?? [])] as T[];
  }

  get<T extends ApiObject>(kind: string, key: string): T | undefined {
    return this.#kinds.get(kind)?.get(key) as T | undefined;
  }

  /** The object that a revision has written or deleted. */
  writtenAt(revision: number): ApiObject | undefined {
    return this.#byRevision.get(revision);
  }

  /** The pods that the nodes' runtimes have, regardless of their state in the API. Hollow nodes are left out. */
  async pods() {
    const found = this.#cluster.nodes.machines.map(async ({ runtime }) =>
      (await runtime.list()).map((pod) => ({ ...pod, runtime })),
    );
    return (await Promise.all(found)).flat();
  }

  /** Everything of all kinds. */
  all(): Iterable<ApiObject> {
    return this.#byStoreKey.values();
  }
}

/** The store also holds values that are not API objects. */
function objectIn(value: Buffer, revision: number): ApiObject | undefined {
  if (value[0] !== 0x7b) {
    return undefined;
  }
  const object = JSON.parse(value.toString()) as ApiObject;
  if (object.kind === undefined || object.metadata === undefined) {
    return undefined;
  }
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } };
}
