import type {
  CompactResponse,
  DeleteRangeRequest,
  DeleteRangeResponse,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseKeepAliveResponse,
  LeaseRevokeResponse,
  LeaseTimeToLiveResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
  StatusResponse,
  TxnRequest,
  TxnResponse,
  WatchBatch,
  WatchRequest,
} from '../schema/messages.ts';

export interface CallOptions {
  /** Aborts the request, which then rejects with the signal's reason. A write may still be applied. */
  readonly signal?: AbortSignal;
  /** @default the client's `requestTimeoutMs` */
  readonly timeoutMs?: number;
  /** With `roundRobin`, the requests of each resource take their own turns, and find a silent member for themselves. */
  readonly resource?: string | undefined;
  /** The request is not sent again after a failure, as a stream of etcd's client is not. */
  readonly isOnce?: boolean | undefined;
}

export interface WatchOptions {
  readonly signal?: AbortSignal;
  /**
   * A writable key inside the watched range. etcd before 3.4.31 and 3.5.13 does not support progress requests, so the
   * client writes this key and its event shows the progress. Without it, those versions ignore progress requests.
   */
  readonly progressKey?: string;
}

/**
 * The API server's interface to storage, implemented by `createStoreClient` and by the in-process `createMemoryStore`.
 *
 * Failures are `StoreError`s. The client retries only reads, watches and requests that were certainly not applied.
 * After `error.outcome === 'unknown'` a write may or may not have happened, and the caller must find out.
 */
export interface StoreClient extends AsyncDisposable {
  /**
   * Linearizable unless `serializable`.
   * @throws StoreError compacted, futureRevision, unavailable, timeout
   */
  range(request: RangeRequest, options?: CallOptions): Promise<RangeResponse>;
  put(request: PutRequest, options?: CallOptions): Promise<PutResponse>;
  deleteRange(request: DeleteRangeRequest, options?: CallOptions): Promise<DeleteRangeResponse>;
  txn(request: TxnRequest, options?: CallOptions): Promise<TxnResponse>;
  /**
   * Forget history below `revision`.
   * @throws StoreError compacted (already past it), futureRevision
   */
  compact(revision: number, options?: CallOptions): Promise<CompactResponse>;
  /** Starts at once; reconnects and resumes by itself. See {@link StoreWatch}. */
  watch(request: WatchRequest, options?: WatchOptions): StoreWatch;
  leaseGrant(request: LeaseGrantRequest, options?: CallOptions): Promise<LeaseGrantResponse>;
  /**
   * Deletes the attached keys too.
   * @throws StoreError leaseNotFound
   */
  leaseRevoke(id: number | bigint, options?: CallOptions): Promise<LeaseRevokeResponse>;
  /**
   * One renewal.
   * @throws StoreError leaseNotFound
   */
  leaseKeepAlive(id: number | bigint, options?: CallOptions): Promise<LeaseKeepAliveResponse>;
  leaseTimeToLive(
    id: number | bigint,
    options?: CallOptions & { readonly keys?: boolean },
  ): Promise<LeaseTimeToLiveResponse>;
  /** The status of the connected member, which may not be the leader. */
  status(options?: CallOptions): Promise<StatusResponse>;
  /** Ends watches and connections; requests in flight reject. */
  close(): Promise<void>;
}

/**
 * A stream of whole revisions, in order, without gap or duplicate, across reconnections. Iterate it once.
 * Ends normally when its signal aborts or `close()` is called; throws StoreError `compacted` (with `compactRevision`)
 * when history needed to go on is gone, and `invalidArgument`/`emptyKey` if refused.
 * Batches not yet taken are held up to `WATCH_WINDOW_BATCHES`; beyond it the member stops sending to this
 * watch and catches up from history later, so a slow reader costs only itself.
 */
export interface StoreWatch extends AsyncIterable<WatchBatch>, Disposable {
  /** Asks for a progress batch as soon as everything up to the member's present revision has been delivered. */
  requestProgress(): void;
  close(): void;
}
