/**
 * What the API server needs from a store, modelled on the backend interface of k3s-io/kine. Keys are upstream's
 * (`/registry/<resource>/<namespace>/<name>`), and revisions are the store's.
 */
export interface Storage {
  get(key: string, options?: ReadOptions): Promise<StoredValue | undefined>;
  /** Keys below `prefix` in order, from one snapshot. */
  list(prefix: string, options: ListOptions): Promise<StoredList>;
  /**
   * The newest committed revision; linearizable: everything acknowledged before the call is included.
   * @param prefix that of the resource for whose read it is needed
   */
  currentRevision(signal?: AbortSignal, prefix?: string): Promise<number>;
  create(key: string, value: Uint8Array, options?: WriteOptions): Promise<WriteOutcome>;
  /** Writes if the key is at `expectedRevision`. */
  update(key: string, value: Uint8Array, expectedRevision: number, options?: WriteOptions): Promise<WriteOutcome>;
  /** Deletes if the key is at `expectedRevision`. */
  delete(key: string, expectedRevision: number, options?: WriteOptions): Promise<WriteOutcome>;
  /**
   * Whole revisions in order from `startRevision` on. Ends when the signal aborts.
   * @throws StorageError 'compacted'
   */
  watch(prefix: string, startRevision: number, signal: AbortSignal, options?: WatchOptions): StorageWatch;
  compact(revision: number): Promise<void>;
  /**
   * Every API server calls this once per interval. The first one compacts up to the revision of the previous interval;
   * the others only learn that it has.
   * @param last the result of the previous call
   */
  compactIfFirst(last: CompactionState): Promise<CompactionState>;
  status(): Promise<StorageStatus>;
  close(): Promise<void>;
}

/** Each API server holds a key below it, named after its address. */
export const MASTER_LEASES_PREFIX = '/registry/masterleases/';

export interface ReadOptions {
  readonly signal?: AbortSignal | undefined;
}

export interface ListOptions extends ReadOptions {
  /** Read as of this revision; 0: the newest. */
  readonly revision: number;
  /** Start at this key (inclusive), if it is not before the prefix. */
  readonly from?: string;
  /** A limit of 0 lists all items. */
  readonly limit: number;
  /** The client does not retry it. */
  readonly isOnce?: boolean;
}

export interface WriteOptions extends ReadOptions {
  /** The store deletes the key after this time. */
  readonly ttlSeconds?: number | undefined;
}

export interface WatchOptions {
  /** The watch fails with 'unavailable' while its member has no leader, instead of waiting for one. */
  readonly requireLeader?: boolean;
}

export interface StoredValue {
  readonly key: string;
  readonly value: Buffer;
  /** Revision of the last change. */
  readonly revision: number;
  /** A write would store it under another encryption key, or none. */
  readonly isStale?: boolean;
  /** Why it cannot be decrypted. */
  readonly problem?: string;
}

const ENCRYPTED = Buffer.from('k8s:enc:');

export const isEncrypted = (value: Buffer): boolean =>
  value[0] === ENCRYPTED[0] && value.subarray(0, ENCRYPTED.length).equals(ENCRYPTED);

/** Upstream's reason why a value cannot be decrypted, if so. */
export const decryptionProblem = ({ value, problem }: StoredValue): string | undefined =>
  problem ?? (isEncrypted(value) ? 'identity transformer tried to read encrypted data' : undefined);

export interface StoredList {
  /** The snapshot's revision. */
  readonly revision: number;
  readonly items: readonly StoredValue[];
  /** The number of keys beyond the limit. */
  readonly remaining: number;
}

/** On a failed comparison, `current` is the key's value; it is absent when the key does not exist. */
export type WriteOutcome =
  { readonly done: true; readonly revision: number } | { readonly done: false; readonly current?: StoredValue };

export interface StorageWatch extends AsyncIterable<StorageBatch> {
  /** Requests a batch, possibly empty, that reports the stream's revision. */
  requestProgress(): void;
}

export interface StorageBatch {
  /** Every event up to this revision has been delivered with this batch. */
  readonly revision: number;
  readonly events: readonly StorageEvent[];
}

/** The value of a delete is empty. */
export interface StorageEvent extends StoredValue {
  readonly kind: 'put' | 'delete';
}

export interface CompactionState {
  /** The version of the compaction key, as last seen by this server. */
  readonly count: number;
  /** The store's revision at the last call. */
  readonly revision: number;
}

export const NEVER_COMPACTED: CompactionState = { count: 0, revision: 0 };

export interface StorageStatus {
  readonly version: string;
  readonly sizeBytes: number;
  readonly revision: number;
}

export type StorageErrorKind =
  | 'compacted'
  | 'futureRevision'
  | 'unavailable'
  | 'unknownOutcome'
  | 'full'
  | 'tooLarge'
  /** An error that reaches the client in etcd's words. */
  | 'uninterpreted'
  | 'other';

export class StorageError extends Error {
  override readonly name = 'StorageError';
  readonly kind: StorageErrorKind;

  constructor(kind: StorageErrorKind, message: string, cause: unknown) {
    super(message, { cause });
    this.kind = kind;
  }
}

export function isStorageError(error: unknown, kind: StorageErrorKind): boolean {
  return error instanceof StorageError && error.kind === kind;
}
