import { hasCode } from '@wherry/formats';
import { MemberSilent, StoreError, type StoreErrorKind } from '@wherry/store/client';
import { StorageError, type StorageErrorKind } from './storage.ts';

export type TranslateError = (error: StoreError) => StorageError;

/** The errors that the server acts on. */
const knownKinds: Partial<Record<StoreErrorKind, StorageErrorKind>> = {
  compacted: 'compacted',
  futureRevision: 'futureRevision',
  requestTooLarge: 'tooLarge',
};

/** Upstream interprets no other error of etcd, so a client gets 500 with the words of etcd or of gRPC. */
export const etcdErrors: TranslateError = (error) => {
  // No member could be reached for as long as any request may take.
  if (error.kind === 'unavailable') {
    return new StorageError('unknownOutcome', error.message, error);
  }
  return new StorageError(knownKinds[error.kind] ?? 'uninterpreted', goMessage(error), error);
};

/** The error of a call whose request has ended. */
export function canceled(reason: unknown): StorageError {
  return new StorageError('unknownOutcome', 'context canceled', reason);
}

/** Whether the error is that of a write that may have been applied. */
export function isUnknownOutcome(error: unknown): boolean {
  return error instanceof StorageError && error.cause instanceof StoreError && error.cause.outcome === 'unknown';
}

/** etcd's client prints the gRPC status of the errors that are not etcd's own. */
function goMessage({ kind, message, cause }: StoreError): string {
  if (kind === 'proposalDropped') {
    return `rpc error: code = Unknown desc = ${message}`;
  }
  if (kind !== 'connectionLost') {
    return message;
  }
  const problem = hasCode(cause, 'ETIMEDOUT') ? 'read: connection timed out' : 'EOF';
  const reason = cause instanceof MemberSilent ? cause.message : `error reading from server: ${problem}`;
  return `rpc error: code = Unavailable desc = ${reason}`;
}

const refusalKinds: Partial<Record<StoreErrorKind, StorageErrorKind>> = {
  noSpace: 'full',
  unavailable: 'unavailable',
  noLeader: 'unavailable',
  notLeader: 'unavailable',
  proposalDropped: 'unavailable',
  tooManyRequests: 'unavailable',
};

const outcomeKinds: Record<StoreError['outcome'], StorageErrorKind> = { unknown: 'unknownOutcome', none: 'other' };

/** With the mitigation `fail-fast`, a client learns whether its write may have happened: 504 if so, and 503 if not. */
export const errorsByOutcome: TranslateError = (error) => {
  const kind = knownKinds[error.kind] ?? refusalKinds[error.kind] ?? outcomeKinds[error.outcome];
  return new StorageError(kind, error.message, error);
};
