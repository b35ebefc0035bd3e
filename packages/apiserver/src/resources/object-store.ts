// Upstream: k8s.io/apiserver/pkg/storage/etcd3/store.go, GuaranteedUpdate.

import {
  type ApiObject,
  alreadyExists,
  conflict,
  internalError,
  notFound,
  StatusError,
  serviceUnavailable,
  timeout,
} from '@wherry/api';
import type { FaultRegistry } from '@wherry/daemon';
import { jsonEqual } from '@wherry/formats';
import type { Entry } from '../cache/entry.ts';
import { type PendingWrite, UNSTORED } from '../cache/resource-cache.ts';
import type { WatchCache } from '../cache/watch-cache.ts';
import { sameEntries } from '../managedfields/managers.ts';
import { isStorageError, type Storage, StorageError, type StoredValue, type WriteOutcome } from '../storage/storage.ts';
import { withFieldFault } from './field-fault.ts';
import { genericError } from './generic-error.ts';
import type { StoredKind } from './served-kind.ts';

/** An update that conflicts this many times in a row fails with 409. */
const ATTEMPTS_MAX = 100;
/** How long a read waits for the cache to reach a revision before it answers 504, as upstream. */
export const REVISION_WAIT_MS_MAX = 3_000;

/** What an update does to the current object. */
export type Change =
  | { readonly kind: 'write'; readonly object: ApiObject }
  /** `last` is the object after the update that removed it, which the response shows. */
  | { readonly kind: 'remove'; readonly last?: ApiObject }
  | { readonly kind: 'keep' };

export type Updated =
  | { readonly kind: 'written' | 'created' | 'unchanged'; readonly entry: Entry }
  /** `revision` is that of the deletion; a dry run has none. */
  | { readonly kind: 'removed'; readonly entry: Entry; readonly revision?: number };

export interface UpdateOptions {
  readonly dryRun: boolean;
  /** Creates the object if it does not exist. Without it, the update fails with 404. */
  readonly createMissing?: (() => Promise<Entry>) | undefined;
}

/** Reads and compare-and-swap writes of single objects. All writes of API objects go through it. */
export class ObjectStore {
  readonly #storage: Storage;
  readonly #watchCache: WatchCache;
  readonly #faults: FaultRegistry | undefined;

  constructor(storage: Storage, watchCache: WatchCache, faults: FaultRegistry | undefined) {
    this.#faults = faults;
    this.#storage = storage;
    this.#watchCache = watchCache;
  }

  async create(storedKind: StoredKind, desired: ApiObject, dryRun: boolean): Promise<Entry> {
    const object = withFieldFault(storedKind, desired, this.#faults);
    const { namespace = '', name = '' } = object.metadata ?? {};
    const { cache } = storedKind;
    const key = cache.key(namespace, name);
    const bytes = cache.encode(object);
    if (dryRun) {
      const existing = await this.current(storedKind, namespace, name);
      if (existing !== undefined) {
        throw existsError(storedKind, existing);
      }
      return cache.commitWrite({ key, stored: bytes, object, entry: undefined }, UNSTORED);
    }
    const pending = cache.beginWrite(key, bytes, object);
    const outcome = await this.#write(storedKind, pending, undefined);
    if (!outcome.done) {
      const existing = await this.#read(storedKind, key);
      throw existing === undefined ? alreadyExists(storedKind, name) : existsError(storedKind, existing);
    }
    return cache.commitWrite(pending, outcome.revision);
  }

  /** A consistent read: it sees every write acknowledged before the call. */
  async current(storedKind: StoredKind, namespace: string, name: string): Promise<Entry | undefined> {
    await this.fresh();
    storedKind.cache.checkReadable(namespace, name);
    return storedKind.cache.get(namespace, name);
  }

  /** Waits until the cache has everything acknowledged so far. @throws StatusError Timeout, ServiceUnavailable */
  async fresh(): Promise<void> {
    const reached = await withStatusErrors(this.#watchCache.fresh(REVISION_WAIT_MS_MAX));
    if (!reached) {
      throw serviceUnavailable('the watch cache has not caught up with the store, please try again');
    }
  }

  /**
   * Reads, changes and writes an object, retrying on conflict. `change` first sees the cached object. Since the cache
   * may lag, a rejection or a no-op based on it is confirmed against the store.
   */
  async update(
    storedKind: StoredKind,
    namespace: string,
    name: string,
    options: UpdateOptions,
    change: (current: Entry) => Change | Promise<Change>,
  ): Promise<Updated> {
    const key = storedKind.cache.key(namespace, name);
    let current = storedKind.cache.get(namespace, name);
    let isCurrent = false;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      if (current === undefined && !isCurrent) {
        current = await this.#read(storedKind, key);
        isCurrent = true;
      }
      if (current === undefined) {
        if (options.createMissing === undefined) {
          throw notFound(storedKind, name);
        }
        return { kind: 'created', entry: await options.createMissing() };
      }
      const decision = await this.#decide(current, isCurrent, change);
      const result =
        decision instanceof StatusError
          ? undefined
          : await this.#commit(storedKind, current, isCurrent, decision, options);
      if (result !== undefined && 'updated' in result) {
        return result.updated;
      }
      const existing = result === undefined ? await this.#read(storedKind, key, current) : result.current;
      if (existing === current && current !== undefined) {
        // The cached object was current, so the decision stands and webhooks are not called twice.
        if (decision instanceof StatusError) {
          throw decision;
        }
        return { kind: 'unchanged', entry: current };
      }
      current = existing;
      isCurrent = true;
    }
    throw conflict(storedKind, name);
  }

  /** Returns a StatusError instead of throwing it if it was based on an object that may be stale. */
  async #decide(
    current: Entry,
    isCurrent: boolean,
    change: (current: Entry) => Change | Promise<Change>,
  ): Promise<Change | StatusError> {
    try {
      return await change(current);
    } catch (error) {
      if (isCurrent || !(error instanceof StatusError)) {
        throw error;
      }
      return error;
    }
  }

  /**
   * Returns the result, the newer object after a conflict, or undefined if a no-op must be confirmed against the store.
   */
  async #commit(
    storedKind: StoredKind,
    current: Entry,
    isCurrent: boolean,
    decision: Change,
    options: UpdateOptions,
  ): Promise<{ readonly updated: Updated } | { readonly current: Entry | undefined } | undefined> {
    const isSame = decision.kind === 'write' && !current.isOutdated && sameContent(decision.object, current.object());
    if (decision.kind === 'keep' || isSame) {
      return isCurrent ? { updated: { kind: 'unchanged', entry: current } } : undefined;
    }
    if (decision.kind === 'remove') {
      return this.#remove(storedKind, current, decision.last, options.dryRun);
    }
    const { cache } = storedKind;
    const object = withFieldFault(storedKind, decision.object, this.#faults);
    const bytes = cache.encode(object);
    if (options.dryRun) {
      const pending = { key: current.key, stored: bytes, object, entry: undefined };
      return { updated: { kind: 'written', entry: cache.commitWrite(pending, current.revision) } };
    }
    const pending = cache.beginWrite(current.key, bytes, object);
    const outcome = await this.#write(storedKind, pending, current.revision);
    if (outcome.done) {
      return { updated: { kind: 'written', entry: cache.commitWrite(pending, outcome.revision) } };
    }
    return { current: decoded(storedKind, outcome.current) };
  }

  async #remove(
    storedKind: StoredKind,
    current: Entry,
    last: ApiObject | undefined,
    dryRun: boolean,
  ): Promise<{ readonly updated: Updated } | { readonly current: Entry | undefined }> {
    const { cache } = storedKind;
    const entry =
      last === undefined
        ? current
        : cache.commitWrite(
            { key: current.key, stored: cache.encode(last), object: last, entry: undefined },
            current.revision,
          );
    if (dryRun) {
      return { updated: { kind: 'removed', entry } };
    }
    const outcome = await this.#storage.delete(current.key, current.revision).catch((error: unknown) => {
      throw toStatusError(error, `write of ${storedKind.resource} ${current.key}`);
    });
    return outcome.done
      ? { updated: { kind: 'removed', entry, revision: outcome.revision } }
      : { current: decoded(storedKind, outcome.current) };
  }

  /** @param known returned instead of decoding the value if the revision is the same, and the encryption key current */
  async #read(storedKind: StoredKind, key: string, known?: Entry): Promise<Entry | undefined> {
    const found = await withStatusErrors(this.#storage.get(key));
    return found?.revision === known?.revision && !found?.isStale ? known : decoded(storedKind, found);
  }

  /** @param revision the revision to replace; undefined creates the key */
  async #write(storedKind: StoredKind, pending: PendingWrite, revision: number | undefined): Promise<WriteOutcome> {
    const { key, stored } = pending;
    try {
      const outcome = await (revision === undefined
        ? this.#storage.create(key, stored, ttl(storedKind))
        : this.#storage.update(key, stored, revision, ttl(storedKind)));
      if (!outcome.done) storedKind.cache.forgetWrite(pending);
      return outcome;
    } catch (error) {
      storedKind.cache.forgetWrite(pending);
      throw toStatusError(error, `write of ${storedKind.resource} ${key}`);
    }
  }
}

function decoded(storedKind: StoredKind, value: StoredValue | undefined): Entry | undefined {
  return value === undefined ? undefined : storedKind.cache.decode(value);
}

function ttl(storedKind: StoredKind): { readonly ttlSeconds?: number } {
  return storedKind.ttlSeconds === undefined ? {} : { ttlSeconds: storedKind.ttlSeconds };
}

/** Whether the objects are equal, ignoring the timestamps in managedFields. */
function sameContent(next: ApiObject, current: ApiObject): boolean {
  const { resourceVersion: _next, managedFields: nextEntries = [], ...nextMetadata } = next.metadata ?? {};
  const { resourceVersion: _current, managedFields: currentEntries = [], ...currentMetadata } = current.metadata ?? {};
  return (
    sameEntries(nextEntries, currentEntries, 'ignore') &&
    jsonEqual({ ...next, metadata: nextMetadata }, { ...current, metadata: currentMetadata })
  );
}

/** Whether the write's outcome is unknown. If so, its allocations must not be rolled back. */
export function mayHaveHappened(error: unknown): boolean {
  return error instanceof StatusError && error.reason === 'Timeout';
}

/** The store rejected the object's size. Except for an apply, upstream then retries without managedFields. */
export function isTooLarge(error: unknown): boolean {
  return error instanceof StatusError && isStorageError(error.cause, 'tooLarge');
}

export function withoutManagedFields(object: ApiObject): ApiObject {
  const { managedFields: _managed, ...metadata } = object.metadata ?? {};
  return { ...object, metadata };
}

export async function withStatusErrors<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    throw toStatusError(error, 'read');
  }
}

/** Maps a StorageError to the StatusError for the client. As upstream, it includes etcd's message. */
export function toStatusError(error: unknown, operation: string): unknown {
  if (!(error instanceof StorageError)) {
    return error;
  }
  switch (error.kind) {
    case 'unknownOutcome':
      return timeout(`request did not complete within the allotted time: ${error.message} (${operation})`);
    case 'unavailable':
      return serviceUnavailable(`the store cannot be reached: ${error.message}`, { cause: error });
    case 'tooLarge':
      return genericError(error.message, error);
    case 'compacted':
    case 'futureRevision':
    case 'full':
    case 'other':
      return internalError(error.message, { cause: error });
  }
}

function existsError(storedKind: StoredKind, existing: Entry): StatusError {
  const error = alreadyExists(storedKind, existing.name);
  if (existing.object().metadata?.deletionTimestamp === undefined) return error;
  return new StatusError({ ...error.status, message: `object is being deleted: ${error.message}` });
}
