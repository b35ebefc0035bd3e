import type { ApiObject } from '@wherry/api';

export interface ProtectionPlan {
  readonly kind: 'add' | 'remove';
  readonly finalizers: readonly string[];
  readonly why: string;
}

/** Adds a protection finalizer to a live object, and removes it from a deleted one that is no longer in use. */
export function planProtection(
  { metadata }: ApiObject,
  finalizer: string,
  isInUse: () => boolean,
  whyRemoved: string,
): ProtectionPlan | undefined {
  const { finalizers = [], deletionTimestamp } = metadata ?? {};
  const has = finalizers.includes(finalizer);
  if (deletionTimestamp === undefined) {
    if (has) {
      return undefined;
    }
    return { kind: 'add', finalizers: [...finalizers, finalizer], why: 'the protection finalizer is missing' };
  }
  if (!has || isInUse()) {
    return undefined;
  }
  return { kind: 'remove', finalizers: finalizers.filter((other) => other !== finalizer), why: whyRemoved };
}
