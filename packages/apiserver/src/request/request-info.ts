// Upstream: k8s.io/apiserver/pkg/endpoints/request/requestinfo.go.
import {
  exactFieldValue,
  type FieldRequirement,
  parseFieldSelector,
  pathSegmentProblems,
  SelectorError,
} from '@wherry/api';
import { textOfHeader } from '@wherry/formats';

/** What a request addresses, derived from its method and URL. */
export interface RequestInfo {
  readonly path: string;
  readonly isResourceRequest: boolean;
  /** API verb for resource requests (get, list, watch, create, update, patch, delete, deletecollection, or none), else the lower-case method. */
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** The field selector that authorizers see; empty when absent or invalid, and for a path below `/watch`. */
  readonly fields: readonly FieldRequirement[];
  /** What follows the subresource, for proxies: `a/b`. */
  readonly rest: string;
}

/** The path has an invalid percent-encoding. */
export class MalformedPath extends Error {
  override readonly name = 'MalformedPath';
}

/** After `namespaces/<name>/`, these are subresources of the namespace; anything else is a namespaced resource. */
const namespaceSubresources = new Set(['status', 'finalize']);

/** Other methods have no verb. HTTP/2 takes any word as a method, and `LIST` must not be authorized as a list. */
const verbs: ReadonlyMap<string, string> = new Map([
  ['POST', 'create'],
  ['GET', 'get'],
  ['HEAD', 'get'],
  ['PUT', 'update'],
  ['PATCH', 'patch'],
  ['DELETE', 'delete'],
]);

export function parseRequestInfo(method: string, path: string, query: URLSearchParams): RequestInfo {
  const nonResourceInfo = nonResource(method, path);
  // Decoded first, as in Go: an extension API server takes `%2F` for a slash too.
  const parts = decode(path)
    .split('/')
    .filter((part) => part !== '');
  const first = parts[0];
  if (parts.length < 3 || (first !== 'api' && first !== 'apis') || (first === 'apis' && parts.length < 4)) {
    return nonResourceInfo;
  }
  const grouped = first === 'apis';
  const group = grouped ? (parts[1] ?? '') : '';
  const version = (grouped ? parts[2] : parts[1]) ?? '';
  let rest = parts.slice(grouped ? 3 : 2);
  let verb = verbs.get(method) ?? '';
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
  const isRead = name === '' && verb === 'get';
  if (name === '' && !legacyWatch) {
    verb = collectionVerb(verb, query);
  }
  const fields = legacyWatch ? [] : selectedFields(query.get('fieldSelector') ?? '');
  return {
    path,
    isResourceRequest: true,
    verb,
    group,
    version,
    namespace,
    resource,
    subresource,
    name: isRead ? selectedName(fields) : name,
    fields,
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
  return value !== null && value !== '0' && value.toLowerCase() !== 'false';
}

/** Parses a field selector. An invalid one counts as absent. */
export function selectedFields(selector: string): readonly FieldRequirement[] {
  try {
    return selector === '' ? [] : parseFieldSelector(selector);
  } catch (error) {
    if (error instanceof SelectorError) {
      return [];
    }
    throw error;
  }
}

/**
 * A list or watch that selects one `metadata.name` is authorized for that name, so that `resourceNames` applies. The
 * name must come from the parser that selects the objects.
 */
function selectedName(fields: readonly FieldRequirement[]): string {
  const name = exactFieldValue(fields, 'metadata.name') ?? '';
  return pathSegmentProblems(name).length === 0 ? name : '';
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
    fields: [],
    rest: '',
  };
}

function decode(path: string): string {
  if (!path.includes('%')) {
    return path;
  }
  const invalid = /%(?![0-9a-f]{2}).{0,2}/is.exec(path);
  if (invalid !== null) {
    throw new MalformedPath(`invalid URL escape "${invalid[0]}"`);
  }
  // Each escape is one byte, and the bytes together are UTF-8, as those of a header are.
  const bytes = path.replace(/%(..)/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 16)));
  return textOfHeader(bytes);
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
