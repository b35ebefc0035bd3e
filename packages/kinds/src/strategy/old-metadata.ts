// The metadata that a write to a subresource cannot change. The right to write a subresource is granted apart from the
// right to write the object, so labels, owners and finalizers must not pass through it unless upstream lets them.

import type { ApiObject, ObjectMeta } from '@wherry/api';
import { omit, pick } from '@wherry/formats';

/** Upstream: k8s.io/apimachinery/pkg/apis/meta/v1/helpers.go, ResetObjectMetaForStatus. */
export function withOldMetadata<T extends ApiObject>(next: T, old: T): T {
  return withOldMetadataFields(
    next,
    old,
    'annotations',
    'deletionTimestamp',
    'finalizers',
    'labels',
    'ownerReferences',
  );
}

/** `next` with these fields as `old` has or lacks them. */
export function withOldMetadataFields<T extends ApiObject>(
  next: T,
  old: T,
  ...fields: readonly (keyof ObjectMeta)[]
): T {
  return { ...next, metadata: { ...omit(next.metadata ?? {}, ...fields), ...pick(old.metadata ?? {}, ...fields) } };
}

/** Takes from `next` only the metadata that describes the write itself. */
export function withAllOldMetadata<T extends ApiObject>(next: T, old: T): T {
  const kept = omit(old.metadata ?? {}, 'managedFields', 'resourceVersion');
  return { ...next, metadata: { ...kept, ...pick(next.metadata ?? {}, 'managedFields', 'resourceVersion') } };
}

/**
 * An object without labels gets those of its pod template. Upstream applies this default whenever it reads the object,
 * so it holds after a status update that was sent without the spec too.
 */
export function withDefaultLabels<T extends ApiObject>(next: T, labels: ObjectMeta['labels']): T {
  if (labels === undefined || Object.keys(next.metadata?.labels ?? {}).length > 0) {
    return next;
  }
  return { ...next, metadata: { ...next.metadata, labels } };
}
