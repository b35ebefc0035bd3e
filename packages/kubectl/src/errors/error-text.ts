// Upstream: k8s.io/kubectl/pkg/cmd/util/helpers.go, checkErr.
import type { Status } from '@wherry/api';
import { CommandError } from './command-error.ts';
import { describeError } from './failure.ts';

type ServerError = Error & { readonly status?: Status };

/** Recognizes a StatusError by name, so that the command line does not load `@wherry/api` at startup. */
export function isServerError(error: unknown): error is ServerError {
  return error instanceof Error && error.name === 'StatusError';
}

/**
 * Formats an error from the API server as kubectl does.
 * @param action what was attempted, for example `when creating "web.yaml"`
 */
export function serverErrorText(error: ServerError, action?: string): string {
  const { reason, details } = error.status ?? {};
  if (reason === 'Invalid' && details !== undefined) {
    const subject = details.name === undefined ? 'The request' : `The ${details.kind ?? 'object'} "${details.name}"`;
    const causes = (details.causes ?? []).map((cause) =>
      cause.field === undefined || cause.field === ''
        ? (cause.message ?? '')
        : `${cause.field}: ${cause.message ?? ''}`,
    );
    if (causes.length === 0) {
      return `${subject} is invalid`;
    }
    return causes.length === 1
      ? `${subject} is invalid: ${causes[0]}`
      : `${subject} is invalid: \n${causes.map((cause) => `* ${cause}`).join('\n')}`;
  }
  return standardText(error, action);
}

/** Upstream: StandardErrorMessage. */
function standardText(error: ServerError, action: string | undefined): string {
  const { reason = '', message = error.message } = error.status ?? {};
  const text = action === undefined ? message : `error ${action}: ${message}`;
  if (reason === 'Unauthorized') {
    return `error: You must be logged in to the server (${text})`;
  }
  return `Error from server${reason === '' || reason === 'Unknown' ? '' : ` (${reason})`}: ${text}`;
}

/** Formats any error of a command, in one or more lines. */
export function errorText(error: unknown, action?: string): string {
  if (isServerError(error)) {
    return serverErrorText(error, action);
  }
  if (error instanceof CommandError) {
    return error.text;
  }
  return `error: ${describeError(error)}`;
}

/** Formats one of several errors, which must tell what it is about. Upstream: MultipleErrors. */
export function errorAmongOthersText(error: ServerError | CommandError, action: string): string {
  return isServerError(error) ? standardText(error, action) : `error ${action}: ${error.message}`;
}
