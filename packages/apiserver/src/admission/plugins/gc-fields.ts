// Upstream: pkg/registry/rbac/helpers.go, IsOnlyMutatingGCFields.
import type { ApiObject } from '@wherry/api';
import { schemaOf } from '@wherry/kinds';
import type { AdmissionAttributes } from '../chain.ts';

/**
 * Whether an update changes only finalizers and owner references, which the garbage collector must be able to write.
 */
export function changesOnlyGcFields({ storedKind, object, old }: AdmissionAttributes): boolean {
  return old !== undefined && schemaOf(storedKind).equal(withoutGcFields(old), withoutGcFields(object));
}

function withoutGcFields(object: ApiObject | undefined): object {
  const { metadata = {}, ...rest } = object ?? {};
  const { finalizers: _f, ownerReferences: _o, managedFields: _m, resourceVersion: _r, ...kept } = metadata;
  return { ...rest, metadata: kept };
}
