/** A port of a Service. Its endpoints are looked up for each request. */
export interface Backend {
  readonly namespace: string;
  readonly service: string;
  readonly port: number | string;
  /** `namespace/name` of the Ingress, or `HTTPRoute/namespace/name`, for logs and metrics. */
  readonly ingress: string;
}

export interface Share {
  readonly weight: number;
  /** Undefined when the backendRef is invalid. Its share of requests gets 500. */
  readonly backend: Backend | undefined;
}

/** The weighted backends of a route, and its filters. */
export interface Target {
  readonly shares: readonly Share[];
  /** Undefined when requests are forwarded unchanged. */
  readonly handling: Handling | undefined;
  /** Why its requests get 403. It has no shares then. */
  readonly refusal?: string;
}

export interface Handling {
  /** When set, the request is answered with a redirect instead of being forwarded. */
  readonly redirect: Redirect | undefined;
  readonly path: PathChange | undefined;
  readonly requestHeaders: HeaderChanges | undefined;
  readonly responseHeaders: HeaderChanges | undefined;
  readonly limits: Limits | undefined;
}

/** Undefined parts are taken from the request. */
export interface Redirect {
  readonly status: number;
  readonly scheme: string | undefined;
  readonly host: string | undefined;
  readonly port: number | undefined;
}

/** Replaces the whole path, or its first `prefixLength` characters. */
export interface PathChange {
  readonly replacement: string;
  readonly prefixLength: number | 'whole';
}

/** Names are in lower case. Values have one character for each byte. */
export interface HeaderChanges {
  readonly set: readonly (readonly [name: string, value: string])[];
  readonly add: readonly (readonly [name: string, value: string])[];
  readonly remove: readonly string[];
}

/** Timeouts until the end of the response; Infinity for none. */
export interface Limits {
  readonly requestMs: number;
  /** The time limit for each endpoint that is tried. */
  readonly attemptMs: number;
}

/**
 * Chooses a backend by weight.
 * @param chance returns a random number in [0, 1)
 */
export function chooseBackend({ shares }: Target, chance: () => number): Backend | undefined {
  if (shares.length === 1) {
    return shares[0]?.backend;
  }
  let left = chance() * shares.reduce((sum, { weight }) => sum + weight, 0);
  for (const { weight, backend } of shares) {
    left -= weight;
    if (left < 0) {
      return backend;
    }
  }
  return undefined;
}

/** Rewrites the path of a request target and keeps its query. */
export function changePath(url: string, { replacement, prefixLength }: PathChange): string {
  const end = url.search(/[?#]/);
  const [path, query] = end < 0 ? [url, ''] : [url.slice(0, end), url.slice(end)];
  const changed = prefixLength === 'whole' ? replacement : replacement.replace(/\/+$/, '') + path.slice(prefixLength);
  return (changed.startsWith('/') ? changed : `/${changed}`) + query;
}

export interface OriginalRequest {
  readonly scheme: string;
  /** The host, without a port. */
  readonly host: string;
  readonly port: number;
  readonly url: string;
}

const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

/** The Location header of a redirect. */
export function locationOf(redirect: Redirect, path: PathChange | undefined, original: OriginalRequest): string {
  const scheme = redirect.scheme ?? original.scheme;
  const port = redirect.port ?? (redirect.scheme === undefined ? original.port : DEFAULT_PORTS[scheme]);
  const suffix = port === undefined || port === DEFAULT_PORTS[scheme] ? '' : `:${port}`;
  const url = path === undefined ? original.url : changePath(original.url, path);
  const safe = url.replace(/[^\x21-\x7e]/gu, (character) => encodeURIComponent(character.toWellFormed()));
  return `${scheme}://${redirect.host ?? original.host}${suffix}${safe}`;
}
