// Which paths a resource has. Upstream registers exactly these, in k8s.io/apiserver/pkg/endpoints/installer.go.
import type { RequestInfo } from '../request/request-info.ts';
import type { ServedKind } from '../resources/served-kind.ts';

/**
 * Whether the request's path is one of the kind's. The authorizer has taken the namespace from the path without knowing
 * the kind. So if `/namespaces/a/nodes` were served, a RoleBinding in `a` would grant access to the cluster's Nodes.
 */
export function isPathOf({ resource, custom }: ServedKind, info: RequestInfo): boolean {
  // Upstream's handler of custom resources ignores what follows a subresource.
  if (info.rest !== '' && info.subresource !== 'proxy' && custom === undefined) {
    return false;
  }
  // Bindings and reviews are only posted.
  if (info.name !== '' && !resource.verbs.includes('get')) {
    return false;
  }
  if (resource.namespaced) {
    return info.namespace !== '' || acceptsAllNamespaces(info, custom !== undefined);
  }
  // A request for a Namespace counts as a request in that namespace.
  const isOwnNamespace = resource.group === '' && resource.resource === 'namespaces' && info.name === info.namespace;
  return info.namespace === '' || isOwnNamespace;
}

/** The collection of a built-in kind has a path across all namespaces, which answers writes with 405. */
function acceptsAllNamespaces({ verb, name, subresource }: RequestInfo, isCustom: boolean): boolean {
  const isListOrWatch = (verb === 'list' || verb === 'watch') && subresource === '';
  return isListOrWatch || (name === '' && !isCustom);
}
