import { Failure } from '@wherry/kubectl/failure';

/** What the lab refuses is the user's mistake, not a defect: it is told in a sentence, without a stack. */
export function spoken<T>(work: () => T): T {
  try {
    return work();
  } catch (cause) {
    throw new Failure(cause instanceof Error ? cause.message : String(cause), { cause });
  }
}
