import type { ApiObject, ObjectReference } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';

/** An event's involved object: the object itself with its kind, or a reference to it. */
export type Regarding = ObjectReference | (ApiObject & { readonly kind: string });

export function referenceTo(regarding: Regarding): ObjectReference {
  if (!('metadata' in regarding) || regarding.metadata === undefined) {
    return regarding as ObjectReference;
  }
  const { apiVersion = 'v1', kind = '', metadata } = regarding as ApiObject;
  const { name, namespace, uid, resourceVersion } = metadata ?? {};
  return withoutUndefined({ apiVersion, kind, name, namespace, uid, resourceVersion });
}
