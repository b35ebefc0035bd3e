import { ownValue, textOfHeader } from '@wherry/formats';
import { ofHost } from './hosts.ts';
import type { Conditions, PathRoute, RoutingTable, ValueMatcher } from './routing-table.ts';
import type { Target } from './target.ts';

/** The parts of a request that routes match on. */
export interface RequestHead {
  readonly method?: string | undefined;
  readonly url?: string | undefined;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

/**
 * The target of a request; undefined when no route matches. Only the most specific host is tried, even if none of its
 * paths match.
 */
export function matchRequest(table: RoutingTable, host: string, path: string, head: RequestHead): Target | undefined {
  const { paths, fallback } = ofHost(table, host);
  const targetFor = (requested: string): Target | undefined => {
    const found = paths.find(
      (route) =>
        matchesPath(route, requested) &&
        (route.conditions === undefined || matchesConditions(route.conditions, requested, head)),
    );
    return found?.target ?? fallback;
  };
  // A backend may take another spelling for a restricted path.
  const ofNormal = /%|\/[/.]/.test(path) ? targetFor(normalPath(path)) : undefined;
  return ofNormal?.refusal === undefined ? targetFor(path) : ofNormal;
}

/** A path as nginx matches it: decoded, and without empty elements, `.` and `..`. */
function normalPath(path: string): string {
  const decoded = path.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  const elements: string[] = [];
  for (const element of decoded.split('/')) {
    if (element === '..') {
      elements.pop();
    } else if (element !== '' && element !== '.') {
      elements.push(element);
    }
  }
  const end = decoded.endsWith('/') && elements.length > 0 ? '/' : '';
  return `/${elements.join('/')}${end}`;
}

/** Prefixes are compared element by element: `/foo` matches `/foo/bar` and not `/foobar`. */
function matchesPath({ path, isExact, isLoose }: PathRoute, requested: string): boolean {
  if (isLoose) {
    return requested.toLowerCase().startsWith(path);
  }
  if (isExact) {
    return requested === path;
  }
  return requested.startsWith(path) && (requested.length === path.length || requested[path.length] === '/');
}

function matchesConditions({ pattern, method, headers, query }: Conditions, path: string, head: RequestHead): boolean {
  if (method !== undefined && method !== head.method) {
    return false;
  }
  if (pattern !== undefined && !pattern.test(path)) {
    return false;
  }
  if (!headers.every(([name, matcher]) => matchesValue(headerText(head, name), matcher))) {
    return false;
  }
  if (query.length === 0) {
    return true;
  }
  const [, text = ''] = /\?([^#]*)/.exec(head.url ?? '') ?? [];
  const given = new URLSearchParams(text);
  return query.every(([name, matcher]) => matchesValue(given.get(name) ?? undefined, matcher));
}

function headerText({ headers }: RequestHead, name: string): string | undefined {
  const value = ownValue(headers, name);
  return value === undefined ? undefined : textOfHeader(String(value));
}

function matchesValue(text: string | undefined, matcher: ValueMatcher): boolean {
  if (text === undefined) {
    return false;
  }
  return typeof matcher === 'string' ? text === matcher : matcher.test(text);
}

/** The host of a Host header: in lower case, without port and trailing dot. */
export function hostOf(header: string | undefined): string {
  const text = (header ?? '').toLowerCase();
  const name = text.startsWith('[') ? text.slice(0, text.indexOf(']') + 1) : text.replace(/:\d*$/, '');
  return name.replace(/\.$/, '');
}

/** The path of a request's target, without its query. */
export function pathOf(url: string | undefined): string {
  const path = (url ?? '/').split(/[?#]/, 1)[0] ?? '/';
  return path === '' ? '/' : path;
}
