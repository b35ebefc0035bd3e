import { hasCode } from '@wherry/formats';

/** A handler for `catch`: a missing file gives undefined, and any other error is thrown again. */
export function unlessMissing(error: unknown): undefined {
  if (!hasCode(error, 'ENOENT')) {
    throw error;
  }
}

/** A handler for `catch`: any system error gives undefined, such as that of a file that is gone or may not be read. */
export function unlessSystemError(error: unknown): undefined {
  if (!(error instanceof Error && 'code' in error)) {
    throw error;
  }
}
