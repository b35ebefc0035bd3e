// The labels of the request metrics, with upstream's values, which recording rules and dashboards depend on.
// Upstream: k8s.io/apiserver/pkg/endpoints/metrics/metrics.go, CleanScope.

import { ownValue } from '@wherry/formats';
import type { ApiRequest } from '../request/exchange.ts';
import { connectSubresources, type RequestInfo } from '../request/request-info.ts';
import { deprecationOf } from '../resources/deprecation.ts';
import type { KindTable } from '../resources/served-kind.ts';

export type RequestLabels = Readonly<
  Record<'verb' | 'group' | 'version' | 'resource' | 'subresource' | 'scope' | 'component', string>
>;

export function labelsOf(info: RequestInfo, request: ApiRequest): RequestLabels {
  const { group, version, resource, isResourceRequest } = info;
  return {
    verb: verbOf(info, request),
    group,
    version,
    resource,
    subresource: isResourceRequest ? info.subresource : healthPath(info.path),
    scope: scopeOf(info),
    component: isResourceRequest ? 'apiserver' : '',
  };
}

const methods = new Set(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS', 'CONNECT']);
/** API verbs that upstream reports under an HTTP method. */
const reportedVerbs: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT', deletecollection: 'DELETE' };

function verbOf({ isResourceRequest, verb, subresource }: RequestInfo, request: ApiRequest): string {
  if (!isResourceRequest) {
    return methods.has(request.method) ? request.method : 'other';
  }
  if (connectSubresources.has(subresource)) {
    return 'CONNECT';
  }
  if (verb === 'patch' && request.header('content-type') === 'application/apply-patch+yaml') {
    return 'APPLY';
  }
  return ownValue(reportedVerbs, verb) ?? verb.toUpperCase();
}

function healthPath(path: string): string {
  return path === '/healthz' || path === '/livez' || path === '/readyz' ? path : '';
}

const collectionVerbs = new Set(['list', 'watch', 'deletecollection']);

/** A collection request has namespace or cluster scope even when it selects a single name. */
function scopeOf({ isResourceRequest, namespace, name, verb }: RequestInfo): string {
  if (!isResourceRequest) {
    return '';
  }
  if (!collectionVerbs.has(verb) && (name !== '' || verb === 'create')) {
    return 'resource';
  }
  return namespace === '' ? 'cluster' : 'namespace';
}

/** Drops unknown resources and subresources from the request info, so that clients cannot create metric labels. */
export function forMetrics(
  info: RequestInfo,
  kinds: KindTable,
): { readonly info: RequestInfo; readonly deprecation: string | undefined } {
  const { group, version, resource, subresource } = info;
  const kind = info.isResourceRequest ? kinds.find(group, version, resource) : undefined;
  if (kind === undefined) {
    const nothing = { isResourceRequest: false, group: '', version: '', resource: '', subresource: '' };
    return { info: { ...info, ...nothing }, deprecation: undefined };
  }
  const isKnown = subresource === '' || kind.resource.subresources.some(({ name }) => name === subresource);
  return { info: isKnown ? info : { ...info, subresource: '' }, deprecation: deprecationOf(kind) };
}
