// Upstream: pkg/registry/rbac/helpers.go, IsOnlyMutatingGCFields.
import type { ApiObject } from '@wherry/api';
import { semanticEqual } from '@wherry/kinds';

/**
 * Whether an update changes only finalizers and owner references, which the garbage collector must be able to write.
 */
export function changesOnlyGcFields(next: ApiObject | undefined, old: ApiObject | undefined): boolean {
  return old !== undefined && semanticEqual(withoutGcFields(old), withoutGcFields(next));
}

function withoutGcFields(object: ApiObject | undefined): object {
  const { metadata = {}, ...rest } = object ?? {};
  const { finalizers: _f, ownerReferences: _o, managedFields: _m, resourceVersion: _r, ...kept } = metadata;
  return { ...rest, metadata: kept };
}
