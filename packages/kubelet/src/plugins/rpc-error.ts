import { grpcCodeNames } from '@wherry/formats';

/** A failed gRPC call in the words of Go's client, which upstream's events quote. */
export function rpcErrorMessage(code: number, details: string): string {
  return `rpc error: code = ${grpcCodeNames[code] ?? `Code(${code})`} desc = ${details}`;
}

export class RpcError extends Error {
  /** gRPC's number for the status. */
  readonly code: number;
  readonly details: string;

  constructor(code: number, details: string) {
    super(rpcErrorMessage(code, details));
    this.code = code;
    this.details = details;
  }
}

/** No connection could be made, so the server has not got the call. */
export class DialError extends RpcError {}

/** The status of a call that `GrpcClient` has failed, such as `NotFound`; undefined for any other error. */
export function rpcCodeName(error: unknown): string | undefined {
  return error instanceof RpcError ? grpcCodeNames[error.code] : undefined;
}
