import { type ApiObject, badRequest } from '@wherry/api';
import type { StoredRequest } from './context.ts';

/**
 * The object of an update with the namespace that the URL gives it.
 * @throws StatusError BadRequest when the body is about another object than the URL
 */
export function checkIdentity({ info, stored }: StoredRequest, object: ApiObject): ApiObject {
  const placed = inNamespace(object, stored.namespaced ? info.namespace : '');
  const name = object.metadata?.name ?? '';
  if (name === '') {
    throw badRequest(`the name of the object (${info.name} based on URL) was undeterminable: name must be provided`);
  }
  if (name !== info.name) {
    throw badRequest(`the name of the object (${name}) does not match the name on the URL (${info.name})`);
  }
  return placed;
}

/**
 * An object says nothing about its namespace, or the same as the URL. What has no namespace loses the one it names:
 * many manifests give one to cluster roles.
 * @param namespace '' for kinds without
 * @throws StatusError BadRequest
 */
export function inNamespace(object: ApiObject, namespace: string): ApiObject {
  const { namespace: given = '', ...metadata } = object.metadata ?? {};
  if (given === namespace) {
    return object;
  }
  if (namespace === '') {
    return { ...object, metadata };
  }
  if (given !== '') {
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  }
  return { ...object, metadata: { ...metadata, namespace } };
}
