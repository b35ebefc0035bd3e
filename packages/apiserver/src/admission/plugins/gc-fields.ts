import type { ApiObject } from '@wherry/api';
import { semanticEqual } from '@wherry/kinds';

/** Whether an update writes only what the garbage collector must be able to write, whatever else its object means. */
export function changesOnlyCollection(next: ApiObject | undefined, old: ApiObject | undefined): boolean {
  return old !== undefined && semanticEqual(collectable(old), collectable(next));
}

function collectable(object: ApiObject | undefined): object {
  const { metadata = {}, ...rest } = object ?? {};
  const { finalizers: _f, ownerReferences: _o, managedFields: _m, resourceVersion: _r, ...kept } = metadata;
  return { ...rest, metadata: kept };
}
