// Upstream: k8s.io/apiserver/pkg/endpoints/request/requestinfo.go.

/** What a request addresses, derived from its method and URL. */
export interface RequestInfo {
  readonly path: string;
  readonly isResourceRequest: boolean;
  /** API verb for resource requests (get, list, watch, create, update, patch, delete, deletecollection), else the lower-case method. */
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** What follows the subresource, for proxies: `a/b`. */
  readonly rest: string;
}

/** The path has an invalid percent-encoding. */
export class MalformedPath extends Error {
  override readonly name = 'MalformedPath';
}

/** After `namespaces/<name>/`, these are subresources of the namespace; anything else is a namespaced resource. */
const namespaceSubresources = new Set(['status', 'finalize']);

const verbs: Readonly<Record<string, string>> = {
  POST: 'create',
  GET: 'get',
  HEAD: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

export function parseRequestInfo(method: string, path: string, query: URLSearchParams): RequestInfo {
  const nonResourceInfo = nonResource(method, path);
  const parts = path.split('/').filter((part) => part !== '');
  const first = parts[0];
  if (parts.length < 3 || (first !== 'api' && first !== 'apis') || (first === 'apis' && parts.length < 4)) {
    return nonResourceInfo;
  }
  const grouped = first === 'apis';
  const group = grouped ? (parts[1] ?? '') : '';
  const version = (grouped ? parts[2] : parts[1]) ?? '';
  let rest = parts.slice(grouped ? 3 : 2).map(decode);
  let verb = verbs[method] ?? method.toLowerCase();
  let legacyWatch = false;
  if (rest[0] === 'watch' || rest[0] === 'proxy') {
    if (rest.length < 2) {
      return nonResourceInfo;
    }
    legacyWatch = rest[0] === 'watch';
    verb = rest[0] ?? verb;
    rest = rest.slice(1);
  }
  let namespace = '';
  if (rest[0] === 'namespaces' && rest.length > 1) {
    namespace = rest[1] ?? '';
    if (rest.length > 2 && !namespaceSubresources.has(rest[2] ?? '')) {
      rest = rest.slice(2);
    }
  }
  const [resource = '', name = '', subresource = '', ...tail] = rest;
  if (name === '' && !legacyWatch) {
    verb = collectionVerb(verb, query);
  }
  return {
    path,
    isResourceRequest: true,
    verb,
    group,
    version,
    namespace,
    resource,
    subresource,
    name:
      name === '' && (verb === 'list' || verb === 'watch' || verb === 'deletecollection') ? selectedName(query) : name,
    rest: tail.join('/'),
  };
}

function collectionVerb(verb: string, query: URLSearchParams): string {
  if (verb === 'get') {
    return isTrue(query.get('watch')) ? 'watch' : 'list';
  }
  return verb === 'delete' ? 'deletecollection' : verb;
}

/** A boolean query parameter is true when present and neither `0` nor `false`. */
export function isTrue(value: string | null): boolean {
  return value !== null && value !== '0' && value !== 'false' && value !== 'False';
}

/**
 * A collection request that selects one `metadata.name` is authorized for that name, so that `resourceNames` applies.
 */
function selectedName(query: URLSearchParams): string {
  const selector = query.get('fieldSelector');
  const found = selector === null ? null : /(?:^|,)metadata\.name==?([^,=!\\]+)(?:,|$)/.exec(selector);
  return found?.[1] ?? '';
}

function nonResource(method: string, path: string): RequestInfo {
  return {
    path,
    isResourceRequest: false,
    verb: method.toLowerCase(),
    group: '',
    version: '',
    namespace: '',
    resource: '',
    subresource: '',
    name: '',
    rest: '',
  };
}

function decode(part: string): string {
  if (!part.includes('%')) {
    return part;
  }
  try {
    return decodeURIComponent(part);
  } catch (cause) {
    throw new MalformedPath(`invalid URL escape in "${part}"`, { cause });
  }
}

const mutatingVerbs = new Set(['create', 'update', 'patch', 'delete', 'deletecollection', 'post', 'put']);

export const connectSubresources = new Set(['attach', 'exec', 'proxy', 'log', 'portforward']);

export function isMutating(verb: string): boolean {
  return mutatingVerbs.has(verb);
}

/** Long-running requests have no deadline. */
export function isLongRunning(verb: string, subresource: string): boolean {
  return verb === 'watch' || verb === 'proxy' || connectSubresources.has(subresource);
}
