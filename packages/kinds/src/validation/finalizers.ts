/** Finalizers without a domain that are part of the system. */
const ofSystem = new Set(['orphan', 'foregroundDeletion', 'kubernetes']);

/** Whether a finalizer says whose it is, so that no other can be taken for it. */
export function isQualifiedFinalizer(finalizer: string): boolean {
  return finalizer.includes('/') || ofSystem.has(finalizer);
}
