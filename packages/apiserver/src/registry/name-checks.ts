import { type ApiObject, badRequest } from '@wherry/api';
import type { StoredContext } from './context.ts';

/**
 * Checks the object's name against the URL and fills in its namespace.
 * @throws StatusError BadRequest on a mismatch
 */
export function checkName({ info, storedKind }: StoredContext, object: ApiObject): ApiObject {
  const namespaced = inNamespace(object, storedKind.namespaced ? info.namespace : '');
  const name = object.metadata?.name ?? '';
  if (name === '') {
    throw badRequest(`the name of the object (${info.name} based on URL) was undeterminable: name must be provided`);
  }
  if (name !== info.name) {
    throw badRequest(`the name of the object (${name}) does not match the name on the URL (${info.name})`);
  }
  return namespaced;
}

/**
 * Fills in the URL's namespace. A cluster-scoped object loses its namespace, since many manifests set one on
 * ClusterRoles.
 * @param namespace '' for cluster-scoped kinds
 * @throws StatusError BadRequest when the object names another namespace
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
