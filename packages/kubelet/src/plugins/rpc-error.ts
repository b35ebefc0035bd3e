/** gRPC status codes by number, as Go's `codes.Code` prints them. */
const codeNames = `OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied
  ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss Unauthenticated`.split(
  /\s+/,
);

/** A failed gRPC call in the words of Go's client, which upstream's events quote. */
export function rpcErrorMessage(code: number, details: string): string {
  return `rpc error: code = ${codeNames[code] ?? `Code(${code})`} desc = ${details}`;
}

/** The status of a call that `PluginClient` has failed, such as `NotFound`; undefined for any other error. */
export function rpcCodeName(error: unknown): string | undefined {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error && 'code' in cause && typeof cause.code === 'number'
    ? codeNames[cause.code]
    : undefined;
}
