import { ownValue } from '@wherry/formats';
import { ofHost } from './hosts.ts';
import type { Conditions, PathRoute, RoutingTable, Wanted } from './routing-table.ts';
import type { Target } from './target.ts';

/** What conditions look at. */
export interface RequestHead {
  readonly method?: string | undefined;
  readonly url?: string | undefined;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

/** Where a request goes; undefined: nobody wants it. The most specific host decides, even if none of its paths match. */
export function matchRequest(table: RoutingTable, host: string, path: string, head: RequestHead): Target | undefined {
  const { paths, fallback } = ofHost(table, host);
  const found = paths.find(
    (route) => matchesPath(route, path) && (route.conditions === undefined || meets(route.conditions, path, head)),
  );
  return found?.target ?? fallback;
}

/** Prefixes are compared element by element: `/foo` matches `/foo/bar` and not `/foobar`. */
function matchesPath({ path, isExact }: PathRoute, requested: string): boolean {
  if (isExact) return requested === path;
  return requested.startsWith(path) && (requested.length === path.length || requested[path.length] === '/');
}

function meets({ pattern, method, headers, query }: Conditions, path: string, head: RequestHead): boolean {
  if (method !== undefined && method !== head.method) return false;
  if (pattern !== undefined && !pattern.test(path)) return false;
  if (!headers.every(([name, wanted]) => fits(ownValue(head.headers, name), wanted))) return false;
  if (query.length === 0) return true;
  const [, text = ''] = /\?([^#]*)/.exec(head.url ?? '') ?? [];
  const given = new URLSearchParams(text);
  return query.every(([name, wanted]) => fits(given.get(name) ?? undefined, wanted));
}

function fits(value: string | readonly string[] | undefined, wanted: Wanted): boolean {
  if (value === undefined) return false;
  const text = typeof value === 'string' ? value : value.join(',');
  return typeof wanted === 'string' ? text === wanted : wanted.test(text);
}

/** The host of a Host header in lower case, without port and without the root's dot. */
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
