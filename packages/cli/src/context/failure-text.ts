import { CommandError, errorText, isServerError } from '@wherry/kubectl';
import { describeError, hasCode, isUnreachable, unixSocketOf } from '@wherry/kubectl/failure';
import { DEFAULT_CLUSTER, hintFor } from '@wherry/presets';

const remedies = [
  { codes: ['ENOSPC', 'EDQUOT'], text: 'Free some space, and run the command again' },
  { codes: ['EACCES', 'EPERM'], text: 'Check the owner and mode of the file and its folder, or use sudo' },
];

/** What a failed command prints. Only a mistake in the program has a stack trace. */
export function failureText(error: unknown, cluster = DEFAULT_CLUSTER): string {
  if (isServerError(error) || error instanceof CommandError) {
    return errorText(error);
  }
  const message = describeError(error);
  const engine = unixSocketOf(error);
  if (engine !== undefined) {
    return `wherry: Cannot reach the Docker engine at ${engine}: ${message}. See ${hintFor(cluster, 'doctor')}`;
  }
  if (isUnreachable(error)) {
    return `wherry: Cannot reach the API server: ${message}. Does it run? See ${hintFor(cluster, 'status')}`;
  }
  const isBug = error instanceof TypeError || error instanceof RangeError || error instanceof ReferenceError;
  if (isBug) {
    return `wherry: ${message}\n${error.stack}`;
  }
  const remedy = remedies.find(({ codes }) => hasCode(error, ...codes));
  return `wherry: ${message}${remedy === undefined ? '' : `. ${remedy.text}`}`;
}
