// How the API server writes an object to the store.
//
// The problem. Many clients change the same object, through several API servers that share no memory and no lock. A
// server that read an object, changed it and wrote it back would undo whatever another had written meanwhile.
//
// The idea. Optimistic concurrency. Each write is a transaction that says "only if the key is still at the revision
// that I read". If it is not, the store sends the newer object, and the change is computed again from that one.
// That loop is `update`. It starts from the watch cache, which usually saves a read.
//
// The invariant. Every answer rests on an object that the store had during the request. The transaction proves that
// for a write. A rejection or an update without effect writes nothing, so it is confirmed by a read.
//
// A client's own resourceVersion is checked inside this loop, against each object that it reads. Without that check a
// stale PUT undoes newer writes: `wherry lab run leader-kill --simulate --bug ignore-resource-version`.
//
// Upstream: k8s.io/apiserver/pkg/storage/etcd3/store.go, GuaranteedUpdate.

import {
  type ApiObject,
  alreadyExists,
  conflict,
  internalError,
  isAlreadyExists,
  notFound,
  StatusError,
  serviceUnavailable,
  timeout,
} from '@wherry/api';
import { declareWait, type FaultRegistry, KeyedMutex } from '@wherry/daemon';
import { jsonEqual } from '@wherry/formats';
import type { Entry } from '../cache/entry.ts';
import { type PendingWrite, UNSTORED } from '../cache/resource-cache.ts';
import type { WatchCache } from '../cache/watch-cache.ts';
import { sameEntries } from '../managedfields/managers.ts';
import { genericError } from '../request/generic-error.ts';
import { isStorageError, type Storage, StorageError, type StoredValue, type WriteOutcome } from '../storage/storage.ts';
import { isUnknownOutcome } from '../storage/store-errors.ts';
import { withFieldFault } from './field-fault.ts';
import type { StoredKind } from './served-kind.ts';

/** An update that conflicts this many times in a row fails with 409. */
const ATTEMPTS_MAX = 100;
/**
 * An update that has lost this many rounds waits for the others of its key that have. Each round has one winner, so n
 * simultaneous patches would otherwise be computed n²/2 times.
 */
const ROUNDS_BEFORE_QUEUE = 4;
/** How long a read waits for the cache to reach a revision before it answers 504, as upstream. */
export const REVISION_WAIT = declareWait({
  id: 'watch-cache-catches-up',
  ms: 3_000,
  upstream: { source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher/watch_cache.go, blockTimeout', length: '3 s' },
  standing: { kind: 'unchecked', why: 'The official API server takes no fault that delays its cache.' },
});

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
  /** The signal of the client's request. */
  readonly signal?: AbortSignal | undefined;
  /** Creates the object if it does not exist. Without it, the update fails with 404. */
  readonly createMissing?: (() => Promise<Entry>) | undefined;
  /** The object as the caller has just written it, which the cache may not have yet. */
  readonly newest?: Entry;
  /** Set by `update` itself, once it is first in its key's queue. */
  readonly hasQueued?: true;
}

/** The result of one round of `update`. */
type Attempt =
  | { readonly kind: 'done'; readonly updated: Updated }
  /** The key is at another revision. `stored` is its object now, or undefined if it was deleted. */
  | { readonly kind: 'conflict'; readonly stored: Entry | undefined }
  /** The store was not asked, because the change was rejected or had no effect. */
  | { readonly kind: 'notWritten'; readonly rejection?: StatusError };

/** Reads and compare-and-swap writes of single objects. All writes of API objects go through it. */
export class ObjectStore {
  readonly #storage: Storage;
  readonly #watchCache: WatchCache;
  readonly #faults: FaultRegistry | undefined;
  readonly #contended = new KeyedMutex();

  constructor(storage: Storage, watchCache: WatchCache, faults: FaultRegistry | undefined) {
    this.#faults = faults;
    this.#storage = storage;
    this.#watchCache = watchCache;
  }

  async create(storedKind: StoredKind, desired: ApiObject, dryRun: boolean, signal?: AbortSignal): Promise<Entry> {
    const object = withFieldFault(storedKind, desired, this.#faults);
    const { namespace = '', name = '' } = object.metadata ?? {};
    const { cache } = storedKind;
    const key = cache.key(namespace, name);
    const encoded = cache.encode(object);

    if (dryRun) {
      const existing = await this.current(storedKind, namespace, name);
      if (existing !== undefined) {
        throw existsError(storedKind, existing);
      }
      return cache.commitWrite({ key, ...encoded, entry: undefined }, UNSTORED);
    }

    const pending = cache.beginWrite(key, encoded);
    const outcome = await this.#write(storedKind, pending, undefined, signal);
    if (!outcome.done) {
      const found = await withStatusErrors(this.#storage.get(key, { signal }));
      const [existing] = cache.decodeReadable(found === undefined ? [] : [found]);
      throw existing === undefined ? alreadyExists(storedKind, name) : existsError(storedKind, existing);
    }
    return cache.commitWrite(pending, outcome.revision);
  }

  /** A consistent read: it sees every write acknowledged before the call. */
  current(storedKind: StoredKind, namespace: string, name: string, signal?: AbortSignal): Promise<Entry | undefined> {
    return withStatusErrors(this.#watchCache.current(storedKind.cache, namespace, name, signal));
  }

  /**
   * Waits until the cache has everything acknowledged so far.
   * @throws StatusError Timeout, ServiceUnavailable
   */
  async fresh(): Promise<void> {
    const reached = await withStatusErrors(this.#watchCache.fresh(REVISION_WAIT.ms));
    if (!reached) {
      throw serviceUnavailable('the watch cache has not caught up with the store, please try again');
    }
  }

  /**
   * Reads, changes and writes an object, and starts over on a conflict.
   * @param change called once in each round, with the newest object known
   * @throws StatusError that of `change`, NotFound, or Conflict after `ATTEMPTS_MAX` rounds
   */
  async update(
    storedKind: StoredKind,
    namespace: string,
    name: string,
    options: UpdateOptions,
    change: (current: Entry) => Change | Promise<Change>,
  ): Promise<Updated> {
    const { cache } = storedKind;
    const key = cache.key(namespace, name);
    const { signal } = options;
    const cached = options.newest ?? (cache.unreadable.has(key) ? undefined : cache.get(namespace, name));
    let entry = cached ?? (await this.#read(storedKind, key, signal));
    let isFromStore = cached === undefined;
    for (let round = 0; round < ATTEMPTS_MAX; round += 1) {
      if (round === ROUNDS_BEFORE_QUEUE && !options.hasQueued) {
        const queued = { ...options, hasQueued: true } as const;
        return this.#contended.run(key, () => this.update(storedKind, namespace, name, queued, change));
      }

      if (entry === undefined) {
        if (options.createMissing === undefined) {
          throw notFound(storedKind, name);
        }
        const created = await unlessExists(options.createMissing());
        if (created !== undefined) {
          return { kind: 'created', entry: created };
        }
        entry = await this.#read(storedKind, key, signal);
        continue;
      }
      const attempt = await this.#attempt(storedKind, entry, change, options);
      switch (attempt.kind) {
        case 'done':
          return attempt.updated;
        case 'conflict':
          entry = attempt.stored;
          break;
        case 'notWritten': {
          // The cache may lag. If it did not, the decision stands, and webhooks are not called a second time.
          const stored: Entry | undefined = isFromStore ? entry : await this.#read(storedKind, key, signal, entry);
          if (stored === entry) {
            if (attempt.rejection !== undefined) {
              throw attempt.rejection;
            }
            return { kind: 'unchanged', entry };
          }
          entry = stored;
        }
      }
      isFromStore = true;
    }
    throw conflict(storedKind, name);
  }

  async #attempt(
    storedKind: StoredKind,
    current: Entry,
    change: (current: Entry) => Change | Promise<Change>,
    options: UpdateOptions,
  ): Promise<Attempt> {
    let decision: Change;
    try {
      decision = await change(current);
    } catch (error) {
      if (error instanceof StatusError) {
        return { kind: 'notWritten', rejection: error };
      }
      throw error;
    }
    switch (decision.kind) {
      case 'keep':
        return { kind: 'notWritten' };
      case 'remove':
        return this.#remove(storedKind, current, decision.last, options);
      case 'write':
        if (isUnchanged(decision.object, current)) {
          return { kind: 'notWritten' };
        }
        return this.#replace(storedKind, current, decision.object, options);
    }
  }

  async #replace(
    storedKind: StoredKind,
    current: Entry,
    desired: ApiObject,
    { dryRun, signal }: UpdateOptions,
  ): Promise<Attempt> {
    const object = withFieldFault(storedKind, desired, this.#faults);
    const { cache } = storedKind;
    const encoded = cache.encode(object);
    // The change may have been lost in encoding, as an empty list is.
    if (encoded.object !== object && isUnchanged(encoded.object, current)) {
      return { kind: 'notWritten' };
    }
    if (dryRun) {
      return { kind: 'done', updated: { kind: 'written', entry: unstored(storedKind, current, object) } };
    }
    const pending = cache.beginWrite(current.key, encoded);
    const outcome = await this.#write(storedKind, pending, current.revision, signal);
    if (!outcome.done) {
      return { kind: 'conflict', stored: decoded(storedKind, outcome.current) };
    }
    return { kind: 'done', updated: { kind: 'written', entry: cache.commitWrite(pending, outcome.revision) } };
  }

  async #remove(
    storedKind: StoredKind,
    current: Entry,
    last: ApiObject | undefined,
    { dryRun, signal }: UpdateOptions,
  ): Promise<Attempt> {
    const entry = last === undefined ? current : unstored(storedKind, current, last);
    if (dryRun) {
      return { kind: 'done', updated: { kind: 'removed', entry } };
    }
    const outcome = await this.#storage.delete(current.key, current.revision, { signal }).catch((error: unknown) => {
      throw toStatusError(error, `write of ${storedKind.resource} ${current.key}`);
    });
    if (!outcome.done) {
      return { kind: 'conflict', stored: decoded(storedKind, outcome.current) };
    }
    return { kind: 'done', updated: { kind: 'removed', entry, revision: outcome.revision } };
  }

  /**
   * Reads a key from the store. If it still has the revision of `known`, the result is `known` itself. A value under an
   * old encryption key is decoded again even then, so that an update without effect rewrites it.
   */
  async #read(
    storedKind: StoredKind,
    key: string,
    signal: AbortSignal | undefined,
    known?: Entry,
  ): Promise<Entry | undefined> {
    const found = await withStatusErrors(this.#storage.get(key, { signal }));
    return found?.revision === known?.revision && !found?.isStale ? known : decoded(storedKind, found);
  }

  /** @param revision the revision to replace; undefined creates the key */
  async #write(
    storedKind: StoredKind,
    pending: PendingWrite,
    revision: number | undefined,
    signal: AbortSignal | undefined,
  ): Promise<WriteOutcome> {
    const { key, stored } = pending;
    const options = { ttlSeconds: storedKind.ttlSeconds, signal };
    try {
      const outcome = await (revision === undefined
        ? this.#storage.create(key, stored, options)
        : this.#storage.update(key, stored, revision, options));
      if (!outcome.done) {
        storedKind.cache.forgetWrite(pending);
      }
      return outcome;
    } catch (error) {
      storedKind.cache.forgetWrite(pending);
      throw toStatusError(error, `write of ${storedKind.resource} ${key}`);
    }
  }
}

/** Undefined if another client has created the object first. The request then updates that one. */
async function unlessExists(creation: Promise<Entry>): Promise<Entry | undefined> {
  try {
    return await creation;
  } catch (error) {
    if (isAlreadyExists(error)) {
      return undefined;
    }
    throw error;
  }
}

function decoded(storedKind: StoredKind, value: StoredValue | undefined): Entry | undefined {
  return value === undefined ? undefined : storedKind.cache.decode(value);
}

/** An entry for a response that shows `object` in the place of `current`. The store never gets it. */
function unstored({ cache }: StoredKind, current: Entry, object: ApiObject): Entry {
  return cache.commitWrite({ key: current.key, ...cache.encode(object), entry: undefined }, current.revision);
}

function isUnchanged(next: ApiObject, current: Entry): boolean {
  return !current.isOutdated && sameContent(next, current.object());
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
  return error instanceof StatusError && (error.reason === 'Timeout' || isUnknownOutcome(error.cause));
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
    case 'uninterpreted':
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
  if (existing.object().metadata?.deletionTimestamp === undefined) {
    return error;
  }
  return new StatusError({ ...error.status, message: `object is being deleted: ${error.message}` });
}
