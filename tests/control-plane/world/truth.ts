import { type ApiObject, objectKey } from '@wherry/api';
import type { StoreClient } from '@wherry/store/client';

const REGISTRY = '/registry/';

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
 * The ground truth: every object as the store has it. Unlike a cache, it reports each write immediately and in order.
 */
export class Truth {
  readonly #kinds = new Map<string, Map<string, ApiObject>>();
  readonly #byStoreKey = new Map<string, ApiObject>();
  readonly #listeners = new Set<(written: Written) => void>();

  /** @returns a function that unsubscribes */
  onWrite(listener: (written: Written) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Watches the store until it closes. */
  async follow(store: StoreClient): Promise<void> {
    for await (const { events } of store.watch({ key: REGISTRY, rangeEnd: '/registry0', startRevision: 1 })) {
      for (const { kind, kv } of events) {
        const key = kv.key.toString();
        const object = kind === 'put' ? objectIn(kv.value, kv.modRevision) : undefined;
        const before = this.#byStoreKey.get(key);
        const known = object ?? before;
        if (known?.kind === undefined) continue;
        this.#keep(key, known.kind, object, before);
        const written = { kind: known.kind, key: objectKey(known), revision: kv.modRevision, now: object, before };
        for (const listener of this.#listeners) listener(written);
      }
    }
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

  /** Everything of all kinds. */
  all(): Iterable<ApiObject> {
    return this.#byStoreKey.values();
  }
}

/** The store also holds address and port allocations, which are not API objects. */
function objectIn(value: Buffer, revision: number): ApiObject | undefined {
  if (value[0] !== 0x7b) return undefined;
  const object = JSON.parse(value.toString()) as ApiObject;
  if (object.kind === undefined || object.metadata === undefined) return undefined;
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } };
}
