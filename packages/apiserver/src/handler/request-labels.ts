// How upstream's request metrics call a request: rules and dashboards ask for these words.
import { ownValue } from '@wherry/formats';
import type { ApiRequest } from '../request/exchange.ts';
import type { RequestInfo } from '../request/request-info.ts';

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
/** What upstream calls the API's verbs here. */
const reported: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT', deletecollection: 'DELETE' };
const connections = new Set(['attach', 'exec', 'log', 'portforward', 'proxy']);

function verbOf({ isResourceRequest, verb, subresource }: RequestInfo, request: ApiRequest): string {
  if (!isResourceRequest) return methods.has(request.method) ? request.method : 'other';
  if (connections.has(subresource)) return 'CONNECT';
  if (verb === 'patch' && request.header('content-type') === 'application/apply-patch+yaml') return 'APPLY';
  return ownValue(reported, verb) ?? verb.toUpperCase();
}

function healthPath(path: string): string {
  return path === '/healthz' || path === '/livez' || path === '/readyz' ? path : '';
}

const collectionVerbs = new Set(['list', 'watch', 'deletecollection']);

/** Of a collection also when only one name in it is asked for. */
function scopeOf({ isResourceRequest, namespace, name, verb }: RequestInfo): string {
  if (!isResourceRequest) return '';
  if (!collectionVerbs.has(verb) && (name !== '' || verb === 'create')) return 'resource';
  return namespace === '' ? 'cluster' : 'namespace';
}
