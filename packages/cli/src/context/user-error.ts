import { Failure } from '@wherry/kubectl/failure';

/** Converts the lab's validation errors into `Failure`, so that they are printed without a stack trace. */
export function asUserError<T>(work: () => T): T {
  try {
    return work();
  } catch (cause) {
    throw new Failure(cause instanceof Error ? cause.message : String(cause), { cause });
  }
}
