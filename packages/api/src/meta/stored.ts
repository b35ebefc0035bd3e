import type { ObjectMeta, Pod } from '../generated/types.ts';
import type { ApiObject } from './resource.ts';

/** The metadata of a persisted object: the API server has set these four fields. */
export interface StoredMeta extends ObjectMeta {
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
  /** The time in RFC 3339 format. */
  readonly creationTimestamp: string;
}

/**
 * An object that came from storage: from a request, a watch or an informer. It can be used wherever a `T` can.
 *
 * Nothing checks this at run time. Responses that are not persisted objects lack some of the fields: reviews, tokens,
 * metrics, the result of a dry-run create, and the object of a BOOKMARK event.
 */
export type Stored<T extends ApiObject = ApiObject> = T & { readonly metadata: StoredMeta };

/** A pod as its kubelet knows it: a stored one, or a static one, which has no resourceVersion or creationTimestamp. */
export type BoundPod = Pod & { readonly metadata: Pick<StoredMeta, 'name' | 'uid'> & { readonly namespace: string } };
