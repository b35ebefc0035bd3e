// The request of an HTTP probe or hook, byte for byte as Go's client writes it, since applications route by path and
// headers.
// Upstream: pkg/probe/http/request.go.
import { type Container, type HTTPGetAction, quote } from '@wherry/api';
import { formatHostPort, headerOfText, KUBERNETES_MINOR } from '@wherry/formats';

type Header = readonly [name: string, value: string];

export interface HttpRequest {
  readonly scheme: string;
  /** A name or an address, without brackets. */
  readonly host: string;
  readonly port: number;
  /** Escaped path and query; empty, or beginning with `/` or `?`. */
  readonly target: string;
  /** The headers in the order of sending, with names in canonical case. `Host` is there only if the spec sets it. */
  readonly headers: readonly Header[];
}

export interface HttpResponse {
  readonly status: number;
  readonly body: string;
  /** Why the body could not be read to its end. */
  readonly bodyError?: string;
}

/**
 * The number of a port given by number or by the name of one of the container's ports.
 * @throws Error if there is none
 */
export function portNumber(container: Container, port: number | string): number {
  if (typeof port === 'number') {
    return port;
  }
  const named = container.ports?.find((candidate) => candidate.name === port)?.containerPort;
  const value = named ?? Number(port);
  if (!Number.isInteger(value) || value <= 0 || value > 65_535) {
    throw new Error(`port ${quote(port)} not found`);
  }
  return value;
}

function percentEncoded(bytes: string, which: RegExp): string {
  return bytes.replace(which, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
}

const escapedInPath = /[^\w.~$&+,/:;=@-]/g;
const validEncodedPath = /^[\w.~$&+,/:;=@!'()*[\]%-]*$/;
const controlByte = /[^ -~\x80-\xff]/;

/** As with Go's `url.Parse` and `URL.String`, dot segments stay, and what cannot be parsed is a path as a whole. */
function requestTarget(given: string): string {
  const bytes = headerOfText(given);
  const [, path = '', query = ''] = /^(?:(?:[a-z][a-z\d+.-]*:)?\/\/[^/?#]+)?([^?#]*)([^#]*)/i.exec(bytes) ?? [];
  const rooted = (text: string) => (text === '' || text.startsWith('/') ? text : `/${text}`);
  if (controlByte.test(bytes) || /%(?![\da-f]{2})/i.test(path)) {
    return rooted(percentEncoded(bytes, escapedInPath));
  }
  const decoded = path.replace(/%(..)/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  const escaped = validEncodedPath.test(path) ? path : percentEncoded(decoded, escapedInPath);
  return rooted(escaped) + percentEncoded(query, /[^!-~]/g);
}

function headerValue(headers: readonly Header[], name: string): string | undefined {
  return headers.find(([other]) => other === name)?.[1];
}

export function withoutHeader(request: HttpRequest, name: string): HttpRequest {
  return { ...request, headers: request.headers.filter(([other]) => other !== name) };
}

/** Go derives these from the request itself. */
const notCopied: readonly string[] = ['Host', 'User-Agent', 'Content-Length', 'Transfer-Encoding', 'Trailer'];

/** An empty `User-Agent` or `Accept` removes the header. */
function requestHeaders(action: HTTPGetAction, purpose: 'probe' | 'lifecycle'): readonly Header[] {
  const given = (action.httpHeaders ?? []).map(
    ({ name, value }): Header => [name.toLowerCase().replace(/(?<=^|-)[a-z]/g, (first) => first.toUpperCase()), value],
  );
  const get = (name: string) => headerValue(given, name);
  const unlessEmpty = (name: string, value = ''): Header[] => (value === '' ? [] : [[name, value]]);
  const copied = [
    ...given.filter(([name]) => !notCopied.includes(name) && (name !== 'Accept' || get('Accept') !== '')),
    ...unlessEmpty('Accept', get('Accept') === undefined ? '*/*' : ''),
  ].sort(([left], [right]) => Number(left > right) - Number(left < right));
  const connection = get('Connection') ?? '';
  const hasClose = /\bclose\b/i.test(connection) || (/\bupgrade\b/i.test(connection) && Boolean(get('Upgrade')));
  return [
    ...unlessEmpty('Host', get('Host')),
    ...unlessEmpty('User-Agent', get('User-Agent') ?? `kube-${purpose}/1.${KUBERNETES_MINOR}`),
    ...copied,
    ...unlessEmpty(
      'Accept-Encoding',
      purpose === 'lifecycle' && !get('Accept-Encoding') && !get('Range') ? 'gzip' : '',
    ),
    ...unlessEmpty('Connection', purpose === 'probe' && !hasClose ? 'close' : ''),
  ];
}

/** @throws Error when the port or the host cannot be used */
export function httpRequest(
  action: HTTPGetAction,
  container: Container,
  podIp: string,
  purpose: 'probe' | 'lifecycle',
): HttpRequest {
  const host = action.host || podIp;
  if (!/^[\w.:-]+$/.test(host)) {
    throw new Error(`invalid host ${quote(host)}`);
  }
  return {
    scheme: (action.scheme ?? 'HTTP').toLowerCase(),
    host,
    port: portNumber(container, action.port),
    target: requestTarget(action.path ?? ''),
    headers: requestHeaders(action, purpose),
  };
}

export function requestUrl({ scheme, host, port, target }: HttpRequest): string {
  return `${scheme}://${formatHostPort(host, port)}${target}`;
}

/**
 * What is written to the connection.
 * @throws Error for a header that would break the request
 */
export function requestText({ host, port, target, headers }: HttpRequest): string {
  const all: readonly Header[] =
    headerValue(headers, 'Host') === undefined ? [['Host', formatHostPort(host, port)], ...headers] : headers;
  const lines = all.map(([name, value]) => {
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name)) {
      throw new Error(`net/http: invalid header field name ${quote(name)}`);
    }
    if (/[^\t -~\x80-\uffff]/.test(value)) {
      throw new Error(`net/http: invalid header field value for ${quote(name)}`);
    }
    return `${name}: ${value.replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, '')}\r\n`;
  });
  return `GET ${target.startsWith('/') ? '' : '/'}${target} HTTP/1.1\r\n${lines.join('')}\r\n`;
}

/**
 * The request that follows a redirect. A `Host` header of the spec is kept only while locations are relative.
 * @param first the request of the spec
 * @returns undefined when the location is on another host
 * @throws Error when the location cannot be used
 */
export function redirected(first: HttpRequest, previous: HttpRequest, location: string): HttpRequest | undefined {
  const base = requestUrl(previous);
  const url = URL.parse(location, base);
  if (url === null) {
    throw new Error(`failed to parse Location header ${quote(location)}`);
  }
  if (url.hostname !== URL.parse(base)?.hostname) {
    return undefined;
  }
  const scheme = url.protocol.slice(0, -1);
  if (scheme !== 'http' && scheme !== 'https') {
    throw new Error(`unsupported protocol scheme ${quote(scheme)}`);
  }
  const keepsHost = !URL.canParse(location) && headerValue(previous.headers, 'Host') !== undefined;
  const { headers } = keepsHost ? first : withoutHeader(first, 'Host');
  const addsReferer =
    headerValue(headers, 'Referer') === undefined && (previous.scheme === 'http' || scheme === 'https');
  return {
    scheme,
    host: previous.host,
    port: Number(url.port || (scheme === 'https' ? 443 : 80)),
    target: url.pathname + url.search,
    headers: addsReferer ? [...headers, ['Referer', base]] : headers,
  };
}
