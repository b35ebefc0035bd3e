import { grpcCodeNames } from '@wherry/formats';

/** A failed gRPC call in the words of Go's client, which upstream's events quote. */
export function rpcErrorMessage(code: number, details: string): string {
  return `rpc error: code = ${grpcCodeNames[code] ?? `Code(${code})`} desc = ${details}`;
}

/** The status of a call that `PluginClient` has failed, such as `NotFound`; undefined for any other error. */
export function rpcCodeName(error: unknown): string | undefined {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error && 'code' in cause && typeof cause.code === 'number'
    ? grpcCodeNames[cause.code]
    : undefined;
}
