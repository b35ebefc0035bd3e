/** One way a store request can fail, with etcd's message and gRPC code. Upstream: etcd, api/v3rpc/rpctypes/error.go. */
export interface StoreErrorSpec {
  readonly message: string;
  readonly grpcCode: number;
  /** `none`: the write was certainly not applied. `unknown`: it may have been applied, or may still be. */
  readonly outcome: 'none' | 'unknown';
}

const UNKNOWN = 2;
const INVALID_ARGUMENT = 3;
const DEADLINE_EXCEEDED = 4;
const NOT_FOUND = 5;
const PERMISSION_DENIED = 7;
const RESOURCE_EXHAUSTED = 8;
const FAILED_PRECONDITION = 9;
const OUT_OF_RANGE = 11;
const UNIMPLEMENTED = 12;
const INTERNAL = 13;
const UNAVAILABLE = 14;
const DATA_LOSS = 15;

export const storeErrors = {
  compacted: spec('mvcc: required revision has been compacted', OUT_OF_RANGE),
  futureRevision: spec('mvcc: required revision is a future revision', OUT_OF_RANGE),
  noSpace: spec('mvcc: database space exceeded', RESOURCE_EXHAUSTED),
  emptyKey: spec('key is not provided', INVALID_ARGUMENT),
  keyNotFound: spec('key not found', INVALID_ARGUMENT),
  valueProvided: spec('value is provided', INVALID_ARGUMENT),
  leaseProvided: spec('lease is provided', INVALID_ARGUMENT),
  tooManyOps: spec('too many operations in txn request', INVALID_ARGUMENT),
  invalidSortOption: spec('invalid sort option', INVALID_ARGUMENT),
  duplicateKey: spec('duplicate key given in txn request', INVALID_ARGUMENT),
  invalidArgument: spec('invalid argument', INVALID_ARGUMENT),
  leaseNotFound: spec('requested lease not found', NOT_FOUND),
  leaseExists: spec('lease already exists', FAILED_PRECONDITION),
  leaseTtlTooLarge: spec('too large lease TTL', OUT_OF_RANGE),
  requestTooLarge: spec('request is too large', INVALID_ARGUMENT),
  tooManyRequests: spec('too many requests', RESOURCE_EXHAUSTED),
  noLeader: spec('no leader', UNAVAILABLE),
  notLeader: spec('not leader', FAILED_PRECONDITION),
  leaderChanged: spec('leader changed', UNAVAILABLE, 'unknown'),
  /** The leader is transferring its leadership. The message is Raft's own. */
  proposalDropped: { message: 'raft proposal dropped', grpcCode: UNKNOWN, outcome: 'none' },
  stopped: spec('server stopped', UNAVAILABLE, 'unknown'),
  timeout: spec('request timed out', UNAVAILABLE, 'unknown'),
  /** The connection broke while a request was in flight. */
  connectionLost: spec('connection lost', UNAVAILABLE, 'unknown'),
  /** No endpoint could be reached: the request was never sent. */
  unavailable: spec('no endpoint is reachable', UNAVAILABLE),
  deadline: spec('context deadline exceeded', DEADLINE_EXCEEDED, 'unknown'),
  permissionDenied: spec('permission denied', PERMISSION_DENIED),
  /** etcd returned an error that is not in this table. */
  unexpected: spec('unexpected answer', INTERNAL, 'unknown'),
  corrupt: spec('corrupt cluster', DATA_LOSS),
  unhealthy: spec('unhealthy cluster', UNAVAILABLE),
  memberExists: spec('member ID already exist', FAILED_PRECONDITION),
  peerUrlExists: spec('Peer URLs already exists', FAILED_PRECONDITION),
  memberNotFound: spec('member not found', NOT_FOUND),
  memberBadUrls: spec('given member URLs are invalid', INVALID_ARGUMENT),
  memberNotLearner: spec('can only promote a learner member', FAILED_PRECONDITION),
  learnerNotReady: spec('can only promote a learner member which is in sync with leader', FAILED_PRECONDITION),
  tooManyLearners: spec('too many learner members in cluster', FAILED_PRECONDITION),
  notEnoughStarted: spec('re-configuration failed due to not enough started members', FAILED_PRECONDITION),
  badLeaderTransferee: spec('bad leader transferee', FAILED_PRECONDITION),
  authNotEnabled: spec('authentication is not enabled', FAILED_PRECONDITION),
  noRootUser: spec('root user does not exist', FAILED_PRECONDITION),
  emptyUser: spec('user name is empty', INVALID_ARGUMENT),
  userNotFound: spec('user name not found', FAILED_PRECONDITION),
  emptyRole: spec('role name is empty', INVALID_ARGUMENT),
  roleNotFound: spec('role name not found', FAILED_PRECONDITION),
  /** Only Wherry's store has this error. */
  noUsers: {
    message: "Wherry's store has no users or roles: a client that may connect has full access",
    grpcCode: UNIMPLEMENTED,
    outcome: 'none',
  },
  badDowngradeVersion: spec('wrong downgrade target version format', INVALID_ARGUMENT),
  noDowngradeTo: spec('invalid downgrade target version', INVALID_ARGUMENT),
  noDowngrade: spec('no inflight downgrade job', FAILED_PRECONDITION),
  /** An etcd method that this store does not implement. */
  unimplemented: spec('unknown method', UNIMPLEMENTED),
} as const satisfies Record<string, StoreErrorSpec>;

export type StoreErrorKind = keyof typeof storeErrors;

/** The details of a `timeout` that etcd has. */
export const timeoutCauses = {
  leaderFailure: 'possibly due to previous leader failure',
  connectionLost: 'possibly due to connection lost',
} as const;

/** etcd's message for a timeout with one of `timeoutCauses`; undefined for any other error. */
export function timeoutMessage(kind: StoreErrorKind, detail: string | undefined): string | undefined {
  const hasCause = kind === 'timeout' && Object.values(timeoutCauses).some((cause) => cause === detail);
  return hasCause ? `${storeErrors.timeout.message}, ${detail}` : undefined;
}

export interface StoreErrorDetails {
  readonly cause?: unknown;
  /** Appended to the message. */
  readonly detail?: string;
  /** Replaces etcd's message for the kind. */
  readonly message?: string;
  /** `compacted` only: the oldest revision that can still be read. */
  readonly compactRevision?: number;
}

/** A refused or failed request. Switch on `kind`; an aborted signal rejects with the signal's own reason instead. */
export class StoreError extends Error {
  override readonly name = 'StoreError';
  readonly kind: StoreErrorKind;
  readonly outcome: 'none' | 'unknown';
  readonly compactRevision: number | undefined;

  constructor(kind: StoreErrorKind, details: StoreErrorDetails = {}) {
    const { message = storeErrors[kind].message } = details;
    const { detail, cause } = details;
    const detailed = detail === undefined ? message : `${message}: ${detail}`;
    super(timeoutMessage(kind, detail) ?? detailed, { cause });
    this.kind = kind;
    this.outcome = storeErrors[kind].outcome;
    this.compactRevision = details.compactRevision;
  }
}

export function isStoreErrorKind(text: string): text is StoreErrorKind {
  return Object.hasOwn(storeErrors, text);
}

/** Whether `error` is a StoreError of one of `kinds`, or of any kind if none is given. */
export function isStoreError(error: unknown, ...kinds: readonly StoreErrorKind[]): error is StoreError {
  return error instanceof StoreError && (kinds.length === 0 || kinds.includes(error.kind));
}

/** Whether gRPC would report the error with the code Unavailable. */
export function isUnavailable(error: StoreError): boolean {
  return storeErrors[error.kind].grpcCode === UNAVAILABLE;
}

function spec(message: string, grpcCode: number, outcome: 'none' | 'unknown' = 'none'): StoreErrorSpec {
  return { message: `etcdserver: ${message}`, grpcCode, outcome };
}
