/** The standard finalizers, which need no domain. */
const standardFinalizers = new Set(['orphan', 'foregroundDeletion', 'kubernetes']);

/**
 * Whether a finalizer has a domain prefix or is a standard one, so that it cannot collide with another controller's.
 */
export function isQualifiedFinalizer(finalizer: string): boolean {
  return finalizer.includes('/') || standardFinalizers.has(finalizer);
}
