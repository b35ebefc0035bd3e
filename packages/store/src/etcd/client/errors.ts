import { isStoreErrorKind, StoreError, type StoreErrorKind, storeErrors } from '../../schema/errors.ts';

const CANCELLED = 1;
const DEADLINE_EXCEEDED = 4;
const RESOURCE_EXHAUSTED = 8;
const UNAVAILABLE = 14;

/** A gRPC call that failed. */
export class CallFailed extends Error {
  override readonly name = 'CallFailed';
  /** The gRPC status code; 0 if the connection broke before a status arrived. */
  readonly code: number;
  /** False if the server certainly did not start the call. */
  readonly sent: boolean;

  constructor(code: number, message: string, { cause, sent = true }: { cause?: unknown; sent?: boolean } = {}) {
    super(message, { cause });
    this.code = code;
    this.sent = sent;
  }
}

/** Error kinds by etcd's message, which is how etcd's own clients identify them. */
const kinds = new Map<string, StoreErrorKind>(
  Object.entries(storeErrors).flatMap(([kind, { message }]) => (isStoreErrorKind(kind) ? [[message, kind]] : [])),
);

/**
 * Converts a failed gRPC call to the equivalent StoreError.
 * @param closeCause why this side closed the connection, if it did
 */
export function toStoreError(failure: CallFailed, closeCause?: unknown): StoreError {
  const { code, message, sent } = failure;
  if (code === 0) {
    return new StoreError(sent ? 'connectionLost' : 'unavailable', { cause: closeCause ?? failure, detail: message });
  }
  const kind = kindOf(code, message);
  if (kind === 'timeout') {
    return new StoreError(kind, { cause: failure, message });
  }
  const isKnown = kinds.get(message) === kind;
  return new StoreError(kind, isKnown ? { cause: failure } : { cause: failure, detail: message });
}

/** @param code 0 if there is none, as for a watch's cancel reason */
export function kindOf(code: number, message: string): StoreErrorKind {
  const known = kinds.get(message);
  if (known !== undefined) {
    return known;
  }
  // etcd adds suffixes such as ", possibly due to previous leader failure".
  if (message.startsWith(storeErrors.timeout.message)) {
    return 'timeout';
  }
  switch (code) {
    case CANCELLED:
    case DEADLINE_EXCEEDED:
      return 'deadline';
    case RESOURCE_EXHAUSTED:
      return 'requestTooLarge';
    case UNAVAILABLE:
      return 'connectionLost';
    default:
      return 'unexpected';
  }
}
