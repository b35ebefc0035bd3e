import { StatusError } from '@wherry/api';

/** How upstream answers an error that has no Status of its own: 500 with the bare text and no reason. */
export function plainFailure(message: string, cause?: unknown): StatusError {
  return new StatusError(
    { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 },
    { cause },
  );
}
