// Upstream: k8s.io/apiserver/pkg/storage/etcd3/lease_manager.go and compact.go.

import type { Clock } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import {
  type CallOptions,
  type KeyValue,
  prefixEnd,
  type RequestOp,
  type StoreClient,
  StoreError,
  type TxnResponse,
} from '@wherry/store/client';
import { KeyPrefix } from './key-prefix.ts';
import { type StoreFailureParts, storeFailureParts } from './mitigations.ts';
import { resourceAt } from './resource-paths.ts';
import { RevisionReads } from './revision-reads.ts';
import {
  type CompactionState,
  isStorageError,
  type ListOptions,
  type ReadOptions,
  type Storage,
  type StorageBatch,
  type StorageStatus,
  type StorageWatch,
  type StoredList,
  type StoredValue,
  type WatchOptions,
  type WriteOptions,
  type WriteOutcome,
} from './storage.ts';
import { canceled } from './store-errors.ts';

/** Keys written within this fraction of their TTL share a lease, to avoid one lease per Event. */
const LEASE_SHARED_FRACTION = 0.05;
const LEASE_SHARED_SECONDS_MAX = 60;
/** Caps the keys per lease, because revoking a lease deletes them all in one revision. */
const LEASE_KEYS_MAX = 1_000;
/** Beyond this many resources, the reads of a resource that was first read long ago are briefly not shared. */
const RESOURCES_MAX = 2_000;
/** The prefix of all keys inside this server; see `KeyPrefix`. */
const PREFIX = '/registry';
/** Read only to learn the current revision; never written. */
const REVISION_KEY = `${PREFIX}/health`;
/** Written to advance a watch on stores without progress requests. No resource uses this path. */
const PROGRESS_KEY = `${PREFIX}/wherry/progress`;
/** Upstream's key, so that kube-apiserver and Wherry coordinate compaction. Its version counts the compactions. */
const COMPACTION_KEY = 'compact_rev_key';

/** Storage over a store client, which may be connected to Wherry's store or to etcd. */
export class ClientStorage implements Storage {
  readonly #client: StoreClient;
  readonly #keys: KeyPrefix;
  readonly #clock: Clock;
  readonly #failures: StoreFailureParts;
  readonly #leases = new Map<number, { id: Promise<number | bigint>; keys: number; grantedAtMs: number }>();
  /** The keys are the prefixes of resources. */
  readonly #revisionReads = new Map<string | undefined, RevisionReads>();

  /** @param prefix replaces `/registry` in the store's keys */
  constructor(client: StoreClient, clock: Clock, prefix: string = PREFIX, failures = storeFailureParts({})) {
    this.#failures = failures;
    this.#client = client;
    this.#keys = new KeyPrefix(PREFIX, prefix);
    this.#clock = clock;
  }

  async get(key: string, options: ReadOptions = {}): Promise<StoredValue | undefined> {
    const response = await this.#forRequest(key, options, (call) =>
      this.#client.range({ key: this.#keys.inStore(key) }, call),
    );
    const kv = response.kvs[0];
    return kv === undefined ? undefined : this.#toStoredValue(kv);
  }

  async list(prefix: string, options: ListOptions): Promise<StoredList> {
    // `from` comes from a client's continue token. An earlier key would read the objects of other namespaces.
    const { from = prefix } = options;
    const start = from < prefix ? prefix : from;
    const response = await this.#translated(
      this.#client.range(
        {
          key: this.#keys.inStore(start),
          rangeEnd: prefixEnd(this.#keys.inStore(prefix)),
          revision: options.revision,
          limit: options.limit,
        },
        { ...callOptions(prefix, options), isOnce: options.isOnce },
      ),
    );
    return {
      revision: options.revision === 0 ? response.revision : options.revision,
      items: response.kvs.map((kv) => this.#toStoredValue(kv)),
      remaining: response.count - response.kvs.length,
    };
  }

  currentRevision(signal?: AbortSignal, prefix?: string): Promise<number> {
    let reads = this.#revisionReads.get(prefix);
    if (reads === undefined) {
      reads = new RevisionReads((shared) => this.#readRevision(prefix ?? REVISION_KEY, shared));
      setNewest(this.#revisionReads, prefix, reads, RESOURCES_MAX);
    }
    return reads.current(signal);
  }

  async #readRevision(prefix: string, signal: AbortSignal | undefined): Promise<number> {
    const request = { key: this.#keys.inStore(REVISION_KEY), countOnly: true };
    const response = await this.#forRequest(prefix, { signal }, (call) => this.#client.range(request, call));
    return response.revision;
  }

  create(key: string, value: Uint8Array, options: WriteOptions = {}): Promise<WriteOutcome> {
    return this.update(key, value, 0, options);
  }

  async update(key: string, value: Uint8Array, expected: number, options: WriteOptions = {}): Promise<WriteOutcome> {
    const lease = await this.#lease(options.ttlSeconds);
    return this.#compareAndWrite(key, expected, options, (inStore) => ({
      kind: 'put',
      request: { key: inStore, value, lease },
    }));
  }

  delete(key: string, expected: number, options: WriteOptions = {}): Promise<WriteOutcome> {
    return this.#compareAndWrite(key, expected, options, (inStore) => ({
      kind: 'deleteRange',
      request: { key: inStore },
    }));
  }

  /** Writes if the key is at the expected revision; 0 means that the key must not exist. */
  async #compareAndWrite(
    ownKey: string,
    expected: number,
    options: WriteOptions,
    write: (key: string) => RequestOp,
  ): Promise<WriteOutcome> {
    const key = this.#keys.inStore(ownKey);
    const response = await this.#forRequest(ownKey, options, (call) =>
      this.#client.txn(
        {
          compare: [{ key, target: 'mod', result: 'equal', modRevision: expected }],
          success: [write(key)],
          failure: [{ kind: 'range', request: { key } }],
        },
        call,
      ),
    );
    if (response.succeeded) {
      return { done: true, revision: response.revision };
    }
    const current = rangeResult(response);
    return current === undefined ? { done: false } : { done: false, current: this.#toStoredValue(current) };
  }

  watch(prefix: string, startRevision: number, signal: AbortSignal, options: WatchOptions = {}): StorageWatch {
    const inStore = this.#keys.inStore(prefix);
    const watch = this.#client.watch(
      { key: inStore, rangeEnd: prefixEnd(inStore), startRevision, progressNotify: true, ...options },
      { signal, progressKey: this.#keys.inStore(PROGRESS_KEY) },
    );
    const keys = this.#keys;
    const { translate } = this.#failures;
    return {
      requestProgress: () => watch.requestProgress(),
      async *[Symbol.asyncIterator](): AsyncIterator<StorageBatch> {
        try {
          for await (const batch of watch) {
            yield {
              revision: batch.revision,
              events: batch.events.map(({ kind, kv }) => ({
                kind,
                key: keys.fromStore(kv.key),
                value: kv.value,
                revision: kv.modRevision,
              })),
            };
          }
        } catch (error) {
          throw error instanceof StoreError ? translate(error) : error;
        }
      },
    };
  }

  async compact(revision: number): Promise<void> {
    await this.#translated(this.#client.compact(revision));
  }

  async compactIfFirst({ count, revision }: CompactionState): Promise<CompactionState> {
    const response = await this.#translated(
      this.#client.txn({
        compare: [{ key: COMPACTION_KEY, target: 'version', result: 'equal', version: count }],
        success: [{ kind: 'put', request: { key: COMPACTION_KEY, value: String(revision) } }],
        failure: [{ kind: 'range', request: { key: COMPACTION_KEY } }],
      }),
    );
    if (!response.succeeded) {
      return { count: rangeResult(response)?.version ?? 0, revision: response.revision };
    }
    if (revision > 0) {
      await this.#compactOnce(revision);
    }
    return { count: count + 1, revision: response.revision };
  }

  async #compactOnce(revision: number): Promise<void> {
    try {
      await this.compact(revision);
    } catch (error) {
      // Already compacted, for instance by an operator.
      if (!isStorageError(error, 'compacted')) {
        throw error;
      }
    }
  }

  async status(): Promise<StorageStatus> {
    const status = await this.#translated(this.#client.status());
    return { version: status.version, sizeBytes: status.dbSizeBytes, revision: status.revision };
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  async #translated<T>(call: Promise<T>): Promise<T> {
    try {
      return await call;
    } catch (error) {
      throw error instanceof StoreError ? this.#failures.translate(error) : error;
    }
  }

  /** Makes a call for a client's request, whose signal aborts when the client has gone or has been answered with 504. */
  #forRequest<T>(key: string, options: ReadOptions, call: (options: CallOptions) => Promise<T>): Promise<T> {
    const { signal } = options;
    const answer = this.#translated(call(callOptions(key, options)));
    if (signal === undefined) {
      return answer;
    }
    return answer.catch((error: unknown) => {
      throw error === signal.reason ? canceled(error) : error;
    });
  }

  #toStoredValue(kv: KeyValue): StoredValue {
    return { key: this.#keys.fromStore(kv.key), value: kv.value, revision: kv.modRevision };
  }

  async #lease(ttlSeconds: number | undefined): Promise<number | bigint> {
    if (ttlSeconds === undefined) {
      return 0;
    }
    const nowMs = this.#clock.monotonicMs();
    const sharedSeconds = Math.min(LEASE_SHARED_SECONDS_MAX, ttlSeconds * LEASE_SHARED_FRACTION);
    let shared = this.#leases.get(ttlSeconds);
    if (shared === undefined || shared.keys >= LEASE_KEYS_MAX || nowMs - shared.grantedAtMs > sharedSeconds * 1000) {
      // The extra time ensures that keys that join the lease late still get their full TTL.
      const granting = this.#client.leaseGrant({ ttlSeconds: Math.ceil(ttlSeconds + sharedSeconds) });
      const id = this.#translated(granting).then((grant) => grant.id);
      const granted = { id, keys: 0, grantedAtMs: nowMs };
      shared = granted;
      this.#leases.set(ttlSeconds, granted);
      id.catch(() => {
        if (this.#leases.get(ttlSeconds) === granted) {
          this.#leases.delete(ttlSeconds);
        }
      });
    }
    shared.keys += 1;
    return shared.id;
  }
}

function callOptions(key: string, { signal }: ReadOptions): CallOptions {
  const found = resourceAt(key);
  const resource = found.resource === '' ? undefined : `${found.group}/${found.resource}`;
  return signal === undefined ? { resource } : { resource, signal };
}

function rangeResult(response: TxnResponse): KeyValue | undefined {
  const read = response.responses[0];
  return read?.kind === 'range' ? read.response.kvs[0] : undefined;
}
