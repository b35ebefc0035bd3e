import { StatusError } from '@wherry/api';

/** Upstream's response to an error that is not a Status: 500 with the bare message and no reason. */
export function genericError(message: string, cause?: unknown): StatusError {
  return new StatusError(
    { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 },
    { cause },
  );
}
