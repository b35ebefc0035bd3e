// Upstream: k8s.io/apiserver/pkg/cel/library/urls.go.
import { requestUriProblem } from '@wherry/formats';
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque } from '../types/type.ts';
import { ArrayList, EntryMap, Failure, OpaqueValue, type Value } from '../values/value.ts';

interface Parts {
  readonly scheme: string;
  readonly host: string;
  readonly path: string;
  readonly query: string;
}

class UrlValue extends OpaqueValue {
  readonly type = opaque('kubernetes.URL');
  readonly text: string;
  readonly parts: Parts;

  constructor(text: string, parts: Parts) {
    super();
    this.text = text;
    this.parts = parts;
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof UrlValue && other.text === this.text;
  }
}

/**
 * Parses an absolute URL or path as Go's `url.ParseRequestURI` does. JavaScript's `URL` needs a scheme and normalizes
 * the parts, so it cannot be used.
 *
 * @returns the parts, or an error message
 */
export function parseUrl(text: string): Parts | string {
  const problem = requestUriProblem(text);
  if (problem !== undefined) {
    return `parse ${JSON.stringify(text)}: ${problem}`;
  }
  const [, scheme = '', rest = ''] = /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?(.*)$/s.exec(text) ?? [];
  const [, authority, path = '', query = ''] = /^(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?/.exec(rest) ?? [];
  const host = scheme === '' ? '' : (authority ?? '').replace(/^.*@/, '');
  return {
    scheme: scheme.toLowerCase(),
    host,
    path: scheme === '' && authority !== undefined ? `//${authority}${path}` : path,
    query,
  };
}

function url(text: string): Value {
  const parts = parseUrl(text);
  return typeof parts === 'string'
    ? new Failure(`URL parse error during conversion from string: ${parts}`)
    : new UrlValue(text, parts);
}

/** The path as written if it is validly escaped, else escaped again. */
const escapedPath = (path: string): string =>
  /^[\w.~!$&'()*+,;=:@/[\]%-]*$/.test(path) ? path : encodeURI(decodeURIComponent(path));

function parseQuery({ parts }: UrlValue): Value {
  // Go drops a parameter that contains a semicolon.
  const kept = parts.query.split('&').filter((parameter) => !parameter.includes(';'));
  const parameters = new URLSearchParams(kept.join('&'));
  const byKey = Map.groupBy(parameters, ([key]) => key);
  return new EntryMap([...byKey].map(([key, pairs]) => [key, new ArrayList(pairs.map(([, value]) => value))] as const));
}

export const urlFunctions: readonly Overload[] = declare({
  'url(string): kubernetes.URL': url,
  'isURL(string): bool': (text: string) => typeof parseUrl(text) !== 'string',
  '(kubernetes.URL).getScheme(): string': ({ parts }: UrlValue) => parts.scheme,
  '(kubernetes.URL).getHost(): string': ({ parts }: UrlValue) => parts.host,
  '(kubernetes.URL).getHostname(): string': ({ parts }: UrlValue) =>
    parts.host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1'),
  '(kubernetes.URL).getPort(): string': ({ parts }: UrlValue) => /:(\d*)$/.exec(parts.host)?.[1] ?? '',
  '(kubernetes.URL).getEscapedPath(): string': ({ parts }: UrlValue) => escapedPath(parts.path),
  '(kubernetes.URL).getQuery(): map(string, list(string))': parseQuery,
});
