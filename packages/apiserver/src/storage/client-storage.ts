import type { Clock } from '@wherry/daemon';
import {
  type KeyValue,
  prefixEnd,
  type RequestOp,
  type StoreClient,
  StoreError,
  type TxnResponse,
} from '@wherry/store/client';
import { KeyPlace } from './key-prefix.ts';
import {
  type CompactionTurn,
  isStorageError,
  type ListOptions,
  type ReadOptions,
  type Storage,
  type StorageBatch,
  StorageError,
  type StorageErrorKind,
  type StorageStatus,
  type StorageWatch,
  type StoredList,
  type StoredValue,
  type WriteOptions,
  type WriteOutcome,
} from './storage.ts';

/** Keys written within this part of their lifetime share a lease, as upstream does; one per event would flood. */
const LEASE_SHARED_PART = 0.05;
const LEASE_SHARED_SECONDS_MAX = 60;
/** …and by at most so many keys, because revoking one removes them all in one revision. */
const LEASE_KEYS_MAX = 1_000;
/** How all keys begin that this server speaks of. */
const PREFIX = '/registry';
/** Any key will do to learn the revision; this one is never written. */
const REVISION_KEY = `${PREFIX}/health`;
/** Written to where the store cannot be asked how far a watch has come; no resource lies there. */
const PROGRESS_KEY = `${PREFIX}/wherry/progress`;
/** Upstream's: its API servers and ours take turns with each other. Its version counts the compactions. */
const COMPACTION_KEY = 'compact_rev_key';

/** The storage port on whatever a store client reaches: Wherry's own store, or an etcd. */
export class StoreStorage implements Storage {
  readonly #client: StoreClient;
  readonly #keys: KeyPlace;
  readonly #clock: Clock;
  readonly #leases = new Map<number, { id: Promise<number | bigint>; keys: number; grantedAtMs: number }>();
  #nextRevisionRead: Promise<number> | undefined;
  #revisionReadRunning: Promise<number> | undefined;

  /** @param prefix what the keys begin with in the store, in place of `/registry` */
  constructor(client: StoreClient, clock: Clock, prefix: string = PREFIX) {
    this.#client = client;
    this.#keys = new KeyPlace(PREFIX, prefix);
    this.#clock = clock;
  }

  async get(key: string, options: ReadOptions = {}): Promise<StoredValue | undefined> {
    const answer = await guarded(this.#client.range({ key: this.#keys.inStore(key) }, options));
    const kv = answer.kvs[0];
    return kv === undefined ? undefined : this.#stored(kv);
  }

  async list(prefix: string, options: ListOptions): Promise<StoredList> {
    const answer = await guarded(
      this.#client.range(
        {
          key: this.#keys.inStore(options.from ?? prefix),
          rangeEnd: prefixEnd(this.#keys.inStore(prefix)),
          revision: options.revision,
          limit: options.limit,
        },
        options.signal === undefined ? {} : { signal: options.signal },
      ),
    );
    return {
      revision: options.revision === 0 ? answer.revision : options.revision,
      items: answer.kvs.map((kv) => this.#stored(kv)),
      remaining: answer.count - answer.kvs.length,
    };
  }

  /**
   * One read answers all callers that asked before it was sent: a burst of consistent reads costs two round trips.
   */
  currentRevision(): Promise<number> {
    if (this.#revisionReadRunning === undefined) {
      this.#revisionReadRunning = this.#readRevision();
      return this.#revisionReadRunning;
    }
    this.#nextRevisionRead ??= this.#revisionReadRunning
      .catch(() => 0)
      .then(() => {
        this.#nextRevisionRead = undefined;
        this.#revisionReadRunning = this.#readRevision();
        return this.#revisionReadRunning;
      });
    return this.#nextRevisionRead;
  }

  async #readRevision(): Promise<number> {
    try {
      return (await guarded(this.#client.range({ key: this.#keys.inStore(REVISION_KEY), countOnly: true }))).revision;
    } finally {
      this.#revisionReadRunning = undefined;
    }
  }

  create(key: string, value: Uint8Array, options: WriteOptions = {}): Promise<WriteOutcome> {
    return this.update(key, value, 0, options);
  }

  async update(key: string, value: Uint8Array, expected: number, options: WriteOptions = {}): Promise<WriteOutcome> {
    const lease = await this.#lease(options.ttlSeconds);
    return this.#change(this.#keys.inStore(key), expected, (inStore) => ({
      kind: 'put',
      request: { key: inStore, value, lease },
    }));
  }

  delete(key: string, expected: number): Promise<WriteOutcome> {
    return this.#change(this.#keys.inStore(key), expected, (inStore) => ({
      kind: 'deleteRange',
      request: { key: inStore },
    }));
  }

  /** If the key is at the expected revision; 0: if there is none. */
  async #change(key: string, expected: number, write: (key: string) => RequestOp): Promise<WriteOutcome> {
    const answer = await guarded(
      this.#client.txn({
        compare: [{ key, target: 'mod', result: 'equal', modRevision: expected }],
        success: [write(key)],
        failure: [{ kind: 'range', request: { key } }],
      }),
    );
    if (answer.succeeded) return { done: true, revision: answer.revision };
    const current = readIn(answer);
    return current === undefined ? { done: false } : { done: false, current: this.#stored(current) };
  }

  watch(prefix: string, startRevision: number, signal: AbortSignal): StorageWatch {
    const inStore = this.#keys.inStore(prefix);
    const watch = this.#client.watch(
      { key: inStore, rangeEnd: prefixEnd(inStore), startRevision, progressNotify: true },
      { signal, progressKey: this.#keys.inStore(PROGRESS_KEY) },
    );
    const keys = this.#keys;
    return {
      requestProgress: () => watch.requestProgress(),
      async *[Symbol.asyncIterator](): AsyncIterator<StorageBatch> {
        try {
          for await (const batch of watch) {
            yield {
              revision: batch.revision,
              events: batch.events.map(({ kind, kv }) => ({
                kind,
                key: keys.outside(kv.key),
                value: kv.value,
                revision: kv.modRevision,
              })),
            };
          }
        } catch (error) {
          throw translate(error);
        }
      },
    };
  }

  async compact(revision: number): Promise<void> {
    await guarded(this.#client.compact(revision));
  }

  async compactInTurn({ count, revision }: CompactionTurn): Promise<CompactionTurn> {
    const answer = await guarded(
      this.#client.txn({
        compare: [{ key: COMPACTION_KEY, target: 'version', result: 'equal', version: count }],
        success: [{ kind: 'put', request: { key: COMPACTION_KEY, value: String(revision) } }],
        failure: [{ kind: 'range', request: { key: COMPACTION_KEY } }],
      }),
    );
    if (!answer.succeeded) return { count: readIn(answer)?.version ?? 0, revision: answer.revision };
    if (revision > 0) await this.#compactOnce(revision);
    return { count: count + 1, revision: answer.revision };
  }

  async #compactOnce(revision: number): Promise<void> {
    try {
      await this.compact(revision);
    } catch (error) {
      // An operator was faster: that is as good.
      if (!isStorageError(error, 'compacted')) throw error;
    }
  }

  async status(): Promise<StorageStatus> {
    const status = await guarded(this.#client.status());
    return { version: status.version, sizeBytes: status.dbSizeBytes, revision: status.revision };
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  #stored(kv: KeyValue): StoredValue {
    return { key: this.#keys.outside(kv.key), value: kv.value, revision: kv.modRevision };
  }

  async #lease(ttlSeconds: number | undefined): Promise<number | bigint> {
    if (ttlSeconds === undefined) {
      return 0;
    }
    const nowMs = this.#clock.monotonicMs();
    const sharedSeconds = Math.min(LEASE_SHARED_SECONDS_MAX, ttlSeconds * LEASE_SHARED_PART);
    let shared = this.#leases.get(ttlSeconds);
    if (shared === undefined || shared.keys >= LEASE_KEYS_MAX || nowMs - shared.grantedAtMs > sharedSeconds * 1000) {
      // Keys that join late must still live their full time.
      const id = guarded(this.#client.leaseGrant({ ttlSeconds: Math.ceil(ttlSeconds + sharedSeconds) })).then(
        (grant) => grant.id,
      );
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

function readIn(answer: TxnResponse): KeyValue | undefined {
  const read = answer.responses[0];
  return read?.kind === 'range' ? read.response.kvs[0] : undefined;
}

async function guarded<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    throw translate(error);
  }
}

function translate(error: unknown): unknown {
  if (!(error instanceof StoreError)) {
    return error;
  }
  return new StorageError(kindOf(error), error.message, error);
}

function kindOf(error: StoreError): StorageErrorKind {
  switch (error.kind) {
    case 'compacted':
    case 'futureRevision':
      return error.kind;
    case 'noSpace':
      return 'full';
    case 'requestTooLarge':
      return 'tooLarge';
    case 'unavailable':
    case 'noLeader':
    case 'notLeader':
    case 'tooManyRequests':
      return 'unavailable';
    default:
      return error.outcome === 'unknown' ? 'unknownOutcome' : 'other';
  }
}
