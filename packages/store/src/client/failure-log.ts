// Upstream: gRPC, clientconn.go (createTransport); etcd, client/v3/retry_interceptor.go.
import { handshakeProblem, type LogFields } from '@wherry/daemon';
import { describeError, grpcCodeNames } from '@wherry/formats';
import { isStoreError, storeErrors } from '../schema/errors.ts';

export const CONNECT_FAILED = 'grpc: addrConn.createTransport failed to connect to the store';
export const CALL_FAILED = 'retrying of unary invoker failed';

/** Says, as gRPC does, at which step a connection has failed. */
export function connectFailure(endpoint: string, error: unknown): LogFields {
  const cause = (error instanceof Error && error.cause) || error;
  const problem = handshakeProblem(cause);
  return { err: new Error(`connection error: desc = "${stepOf(error, problem)}: ${problem}"`), endpoint };
}

function stepOf(error: unknown, problem: string): string {
  if (isStoreError(error)) {
    return 'error reading server preface';
  }
  return /tls/i.test(problem) ? 'transport: authentication handshake failed' : 'transport: Error while dialing';
}

/** @param hasEnded whether the call's own deadline or signal ended it */
export function callFailure(error: unknown, hasEnded: boolean): LogFields {
  const status = (code: string | undefined, text: string): LogFields => ({
    err: { message: `rpc error: code = ${code} desc = ${text}` },
  });
  const text = describeError(error);
  if (!hasEnded) {
    return status(isStoreError(error) ? grpcCodeNames[storeErrors[error.kind].grpcCode] : 'Unknown', text);
  }
  if (isStoreError(error) || /timeout|timed out|deadline/i.test(text)) {
    return status('DeadlineExceeded', `context deadline exceeded (${text})`);
  }
  return status('Canceled', 'context canceled');
}
