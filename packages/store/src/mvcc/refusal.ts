import type { StoreErrorKind } from '../schema/errors.ts';

/** An expected failure, returned rather than thrown. `storeErrors` has its message and gRPC code. */
export interface Refusal {
  readonly refused: StoreErrorKind;
  readonly detail?: string;
  readonly compactRevision?: number;
}

export function isRefusal(outcome: object): outcome is Refusal {
  return 'refused' in outcome;
}
