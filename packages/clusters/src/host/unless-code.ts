import { hasCode } from '@wherry/kubectl/failure';

/**
 * Runs a synchronous system call.
 * @returns undefined if it fails with one of these codes, such as ENOENT
 */
export function unlessCode<T>(codes: readonly string[], call: () => T): T | undefined {
  try {
    return call();
  } catch (error) {
    if (hasCode(error, ...codes)) {
      return undefined;
    }
    throw error;
  }
}
