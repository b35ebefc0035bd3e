import type { Refusal } from '../../mvcc/refusal.ts';
import { storeErrors, timeoutMessage } from '../../schema/errors.ts';

/** The gRPC status codes that the transport uses. Those of store errors are in `schema/errors.ts`. */
export const grpcCodes = {
  ok: 0,
  invalidArgument: 3,
  deadlineExceeded: 4,
  resourceExhausted: 8,
  failedPrecondition: 9,
  unimplemented: 12,
  internal: 13,
} as const;

export interface GrpcStatus {
  readonly code: number;
  readonly message: string;
}

export const OK: GrpcStatus = { code: grpcCodes.ok, message: '' };

/**
 * etcd's clients map exact messages to typed errors, so details are appended only to errors that etcd does not have.
 */
export function toGrpcStatus({ refused, detail }: Refusal): GrpcStatus {
  const code = storeErrors[refused].grpcCode;
  const message = timeoutMessage(refused, detail) ?? storeErrors[refused].message;
  const allowsDetail = refused === 'invalidArgument' || refused === 'unavailable' || refused === 'unimplemented';
  return { code, message: allowsDetail && detail !== undefined ? `${message}: ${detail}` : message };
}

const TIMEOUT_UNITS_MS: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1_000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/** Parses `grpc-timeout` to milliseconds, rounded up so that a deadline never fires early; undefined if malformed. */
export function parseTimeout(text: string): number | undefined {
  const found = /^(\d{1,8})([HMSmun])$/.exec(text);
  const unit = TIMEOUT_UNITS_MS[found?.[2] ?? ''];
  return found === null || unit === undefined ? undefined : Math.ceil(Number(found[1]) * unit);
}
