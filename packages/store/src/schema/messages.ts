/**
 * etcd v3's requests and responses as plain values, under etcd's names in camel case. The codecs are in `kv-codecs.ts`
 * and `lease-watch-codecs.ts`. Upstream: etcd, api/etcdserverpb/rpc.proto and api/mvccpb/kv.proto.
 */

declare const brand: unique symbol;

/** Counter of atomic change sets, one for the whole store. Starts at 1 when empty; the first write makes 2. < 2^53. */
export type Revision = number & { readonly [brand]: 'Revision' };
/**
 * Any 64-bit integer, because clients may choose it; 0 means no lease. Always a number within ±(2^53-1) and a bigint
 * beyond, so that equal IDs compare equal.
 */
export type LeaseId = (number | bigint) & { readonly [brand]: 'LeaseId' };

/** ID of a member or cluster. This store's IDs are numbers; etcd's use all 64 bits, so large ones are bigints. */
export type MemberId = number | bigint;

/** @throws {RangeError} if the number is not an integer of 64 bits. */
export function toLeaseId(value: number | bigint): LeaseId {
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) !== value) {
    throw new RangeError(`Cannot use ${value} as a lease id`);
  }
  const id = typeof value === 'bigint' && Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (typeof id === 'number' && !Number.isSafeInteger(id)) {
    throw new RangeError(`Cannot use ${id} as a lease id`);
  }
  return id as LeaseId;
}

/** A key or value given by a caller. Text is encoded as UTF-8. */
export type Bytes = Uint8Array | string;

export interface KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
  /** Revision that created this incarnation of the key. */
  readonly createRevision: Revision;
  /** Revision of the last change: Kubernetes' resourceVersion. */
  readonly modRevision: Revision;
  /** Number of writes since creation, 1 for a new key. */
  readonly version: number;
  /** Lease the key is attached to, or 0. */
  readonly lease: LeaseId;
}

/** Selects `key` alone, or all keys in [key, rangeEnd). `rangeEnd` of one zero byte means "to the end". */
export interface KeySelection {
  readonly key: Bytes;
  readonly rangeEnd?: Bytes;
}

/** `unknown` is an enum value that does not exist; validation rejects it. */
export type SortOrder = 'ascend' | 'descend' | 'unknown';
export type SortTarget = 'key' | 'version' | 'create' | 'mod' | 'value' | 'unknown';

export interface RangeRequest extends KeySelection {
  /** Read as of this revision; 0 or absent: the newest. */
  readonly revision?: number;
  /** Maximum number of keys; 0 or absent means all. `count` in the response ignores it. */
  readonly limit?: number;
  /** Read the member's local state without ReadIndex, so the result may be stale. Default false. */
  readonly serializable?: boolean;
  readonly keysOnly?: boolean;
  readonly countOnly?: boolean;
  /** Default order: by key, ascending. */
  readonly sortOrder?: SortOrder;
  readonly sortTarget?: SortTarget;
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

export interface RangeResponse {
  /** The store's current revision, not the requested one. */
  readonly revision: Revision;
  readonly kvs: readonly KeyValue[];
  /** More keys exist beyond `limit`. */
  readonly more: boolean;
  /** Number of keys in the selection, regardless of `limit`. */
  readonly count: number;
}

export interface PutRequest {
  readonly key: Bytes;
  readonly value: Bytes;
  /** Attach to this lease; absent or 0: detach from any. */
  readonly lease?: number | bigint;
  readonly prevKv?: boolean;
  /** Keep the value, change only the lease. The key must exist. */
  readonly ignoreValue?: boolean;
  /** Keep the lease. The key must exist. */
  readonly ignoreLease?: boolean;
}

export interface PutResponse {
  /** Revision of the write. */
  readonly revision: Revision;
  readonly prevKv?: KeyValue;
}

export interface DeleteRangeRequest extends KeySelection {
  readonly prevKv?: boolean;
}

export interface DeleteRangeResponse {
  /** Revision of the delete, or the current one when nothing matched. */
  readonly revision: Revision;
  readonly deleted: number;
  /** Filled only if `prevKv` was asked for. */
  readonly prevKvs: readonly KeyValue[];
}

export type CompareResult = 'equal' | 'greater' | 'less' | 'notEqual';

/** One condition. A missing key has version, createRevision, modRevision and lease 0, and fails any value test. */
export type Compare = KeySelection & { readonly result: CompareResult } & (
    | { readonly target: 'version'; readonly version: number }
    | { readonly target: 'create'; readonly createRevision: number }
    | { readonly target: 'mod'; readonly modRevision: number }
    | { readonly target: 'lease'; readonly lease: number | bigint }
    | { readonly target: 'value'; readonly value: Bytes }
  );

export type RequestOp =
  | { readonly kind: 'range'; readonly request: RangeRequest }
  | { readonly kind: 'put'; readonly request: PutRequest }
  | { readonly kind: 'deleteRange'; readonly request: DeleteRangeRequest }
  | { readonly kind: 'txn'; readonly request: TxnRequest };

export type ResponseOp =
  | { readonly kind: 'range'; readonly response: RangeResponse }
  | { readonly kind: 'put'; readonly response: PutResponse }
  | { readonly kind: 'deleteRange'; readonly response: DeleteRangeResponse }
  | { readonly kind: 'txn'; readonly response: TxnResponse };

/** If all of `compare` hold then `success` else `failure`, atomically and under one revision. */
export interface TxnRequest {
  readonly compare?: readonly Compare[];
  readonly success?: readonly RequestOp[];
  readonly failure?: readonly RequestOp[];
}

export interface TxnResponse {
  /** Revision of the writes, or the current one if there were none. */
  readonly revision: Revision;
  readonly succeeded: boolean;
  /** One response per operation of the branch that ran, in the same order. */
  readonly responses: readonly ResponseOp[];
}

export interface CompactRequest {
  readonly revision: number;
  /** Respond only once the compacted history has been removed. */
  readonly physical?: boolean;
}

export interface CompactResponse {
  readonly revision: Revision;
}

export interface WatchEvent {
  readonly kind: 'put' | 'delete';
  /** After a delete this has the key, the deleting revision, an empty value and version 0. */
  readonly kv: KeyValue;
  /** The state before, if `prevKv` was asked for and it is not compacted away. */
  readonly prevKv?: KeyValue;
}

export interface WatchRequest extends KeySelection {
  /** First revision to deliver; absent or 0: only what is written after the watch was created. */
  readonly startRevision?: number;
  readonly prevKv?: boolean;
  /** Send periodic batches without events while the watch is idle. Default false. */
  readonly progressNotify?: boolean;
  /** Leave these kinds of events out. */
  readonly filters?: readonly ('noPut' | 'noDelete')[];
  /**
   * As clientv3.WithRequireLeader: the watch fails with `noLeader` if its member has no leader when it opens, or has had
   * none for three election timeouts. By default the client opens it again instead.
   */
  readonly requireLeader?: boolean;
}

/**
 * What a watch delivers. Events of one revision are never split over two batches, revisions only grow, and every
 * matching event with modRevision ≤ `revision` has been delivered once this batch has.
 */
export interface WatchBatch {
  readonly revision: Revision;
  readonly events: readonly WatchEvent[];
  /** True for a batch that only reports progress (no events). */
  readonly progress: boolean;
}

export interface LeaseGrantRequest {
  /** The TTL is at least 1 second. */
  readonly ttlSeconds: number;
  /** If the ID is absent or 0, the store chooses one. */
  readonly id?: number | bigint;
}

export interface LeaseGrantResponse {
  readonly revision: Revision;
  readonly id: LeaseId;
  /** The granted TTL. It may exceed the requested one, because it is never below the election timeout. */
  readonly ttlSeconds: number;
}

export interface LeaseRevokeResponse {
  readonly revision: Revision;
}

export interface LeaseKeepAliveResponse {
  readonly revision: Revision;
  readonly id: LeaseId;
  readonly ttlSeconds: number;
}

export interface LeaseTimeToLiveResponse {
  readonly revision: Revision;
  readonly id: LeaseId;
  /** Seconds left; -1 if the lease does not exist. */
  readonly ttlSeconds: number;
  readonly grantedTtlSeconds: number;
  /** Attached keys, if asked for. */
  readonly keys: readonly Buffer[];
}

export interface StatusResponse {
  readonly revision: Revision;
  readonly version: string;
  readonly clusterId: MemberId;
  readonly memberId: MemberId;
  /** 0 if there is none. */
  readonly leader: MemberId;
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly raftAppliedIndex: number;
  /** Size of the state, which the quota limits. */
  readonly dbSizeBytes: number;
  readonly isLearner: boolean;
  /** Alarms, such as `NOSPACE`. */
  readonly errors: readonly string[];
}
