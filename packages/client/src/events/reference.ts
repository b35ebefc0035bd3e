import type { ApiObject, ObjectReference } from '@wherry/api';

/** An event's involved object: the object itself with its kind, or a reference to it. */
export type Regarding = ObjectReference | (ApiObject & { readonly kind: string });

export function referenceTo(regarding: Regarding): ObjectReference {
  if (!('metadata' in regarding) || regarding.metadata === undefined) return regarding as ObjectReference;
  const { apiVersion = 'v1', kind = '', metadata } = regarding as ApiObject;
  return {
    apiVersion,
    kind,
    ...(metadata?.name === undefined ? {} : { name: metadata.name }),
    ...(metadata?.namespace === undefined ? {} : { namespace: metadata.namespace }),
    ...(metadata?.uid === undefined ? {} : { uid: metadata.uid }),
    ...(metadata?.resourceVersion === undefined ? {} : { resourceVersion: metadata.resourceVersion }),
  };
}
