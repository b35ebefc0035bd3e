import { type HTTPIngressPath, type Ingress, type IngressBackend, objectKey } from '@wherry/api';
import type { ByHost } from './hosts.ts';
import { describeRestriction, type Restriction } from './restrictions.ts';
import type { Backend, Target } from './target.ts';

/** Matches a value exactly, or by a regular expression. */
export type ValueMatcher = string | { readonly source: string; test(text: string): boolean };

/** Further conditions of an HTTPRoute match. All must hold. */
export interface Conditions {
  /** A regular expression for the path. The route's `path` is the empty prefix then. */
  readonly pattern: Exclude<ValueMatcher, string> | undefined;
  readonly method: string | undefined;
  /** The names of the headers are in lower case. */
  readonly headers: readonly (readonly [name: string, matcher: ValueMatcher])[];
  readonly query: readonly (readonly [name: string, matcher: ValueMatcher])[];
}

export interface PathRoute {
  readonly path: string;
  readonly isExact: boolean;
  /** Whether it matches all paths that begin with these characters, in any case, and not only whole elements. */
  readonly isLoose?: true;
  readonly conditions: Conditions | undefined;
  readonly target: Target;
}

/** The paths of one host, in the order in which they are tried. */
export interface HostRoutes {
  readonly paths: readonly PathRoute[];
  /** The default backend, for paths that match no route. */
  readonly fallback: Target | undefined;
}

/** The routes of all hosts. */
export type RoutingTable = ByHost<HostRoutes>;

/** The routes of one Ingress or HTTPRoute for one host; '' is any host. */
export interface HostClaim {
  readonly host: string;
  readonly api: 'ingress' | 'gateway';
  readonly routes: readonly PathRoute[];
  readonly fallback: Target | undefined;
  /** Takes the place of all routes that any object has for the host. */
  readonly hostRefusal?: Target;
  /** The object's age, as `ageOf` returns it. In a conflict the older object wins. */
  readonly age: string;
}

interface Draft {
  readonly paths: PathRoute[];
  fallback: Target | undefined;
  refusal?: Target | undefined;
  /** Whether an Ingress names the host. Only then does the default backend of an Ingress without rules apply. */
  isIngress: boolean;
}

/** Prefix that distinguishes a wildcard for any number of labels from one for a single label. */
const DEEP = '*';

/**
 * Merges the routes of all objects. For the same host and path the older object wins. A default backend applies to the
 * hosts of its Ingress or, if that has no rules, to all hosts that Ingresses name.
 * @param claims the routes of the Gateway API
 * @param unenforced the restriction because of which the requests for an Ingress are refused
 */
export function planRoutes(
  ingresses: readonly Ingress[],
  claims: readonly HostClaim[] = [],
  unenforced?: (ingress: Ingress) => Restriction | undefined,
): RoutingTable {
  const ofIngresses = ingresses.flatMap((ingress) => {
    const restriction = unenforced?.(ingress);
    return restriction === undefined ? claimsOf(ingress) : refusingClaimsOf(ingress, restriction);
  });
  const all = [...ofIngresses, ...claims].sort(({ age: left }, { age: right }) =>
    left === right ? 0 : left < right ? -1 : 1,
  );
  const hosts = new Map<string, Draft>([['', { paths: [], fallback: undefined, isIngress: true }]]);
  for (const { host, api, routes, fallback, hostRefusal } of all) {
    for (const name of api === 'gateway' && host.startsWith('*.') ? [host, DEEP + host] : [host]) {
      const draft: Draft = hosts.get(name) ?? { paths: [], fallback: undefined, isIngress: false };
      hosts.set(name, draft);
      draft.paths.push(...routes);
      draft.fallback ??= fallback;
      draft.refusal ??= hostRefusal;
      draft.isIngress ||= api === 'ingress';
    }
  }
  const last = hosts.get('')?.fallback;
  // The sort is stable, so among equal routes the older object's stays first.
  const sorted = [...hosts].map(([host, { paths, fallback, refusal, isIngress }]): [string, HostRoutes] => [
    host,
    refusal === undefined
      ? { paths: paths.sort(moreSpecificFirst), fallback: fallback ?? (isIngress ? last : undefined) }
      : { paths: [], fallback: refusal },
  ]);
  const wildcards = (mark: string) =>
    new Map(
      sorted.filter(([host]) => host.startsWith(`${mark}.`)).map(([host, routes]) => [host.slice(mark.length), routes]),
    );
  return {
    exact: new Map(sorted.filter(([host]) => host !== '' && !host.startsWith('*'))),
    wildcard: wildcards('*'),
    deepWildcard: wildcards(`${DEEP}*`),
    any: sorted.find(([host]) => host === '')?.[1] ?? { paths: [], fallback: undefined },
  };
}

/** A sort key: creation time, then namespace and name. */
export function ageOf({ metadata }: Pick<Ingress, 'metadata'>): string {
  return `${metadata?.creationTimestamp ?? ''} ${metadata?.namespace}/${metadata?.name}`;
}

/** The backends that Ingresses and routes of Gateways name. */
export function backendsOf(ingresses: readonly Ingress[], claims: readonly HostClaim[]): readonly Backend[] {
  return [...ingresses.flatMap(claimsOf), ...claims]
    .flatMap(({ routes, fallback }) => [...routes.map(({ target }) => target), fallback])
    .flatMap((target) => target?.shares ?? [])
    .flatMap(({ backend }) => backend ?? []);
}

function claimsOf(ingress: Ingress): readonly HostClaim[] {
  const { rules = [], defaultBackend } = ingress.spec ?? {};
  const fallback = defaultBackend === undefined ? undefined : targetOf(defaultBackend, ingress);
  const common = { api: 'ingress', fallback, age: ageOf(ingress) } as const;
  if (rules.length === 0) {
    return [{ ...common, host: '', routes: [] }];
  }
  return rules.map(({ host = '', http }) => ({
    ...common,
    host: host.toLowerCase(),
    routes: (http?.paths ?? []).flatMap((path) => routeOf(path, ingress)),
  }));
}

/** The Ingress keeps its paths, or a wider route of another one would lead there without the restriction. */
function refusingClaimsOf(ingress: Ingress, restriction: Restriction): readonly HostClaim[] {
  const target: Target = { shares: [], handling: undefined, refusal: describeRestriction(restriction) };
  return claimsOf(ingress).map((claim, index) => ({
    ...claim,
    routes: (ingress.spec?.rules?.[index]?.http?.paths ?? []).map((path) => refusingRouteOf(path, target)),
    fallback: claim.fallback && target,
    ...(restriction.coversHost && { hostRefusal: target }),
  }));
}

/** ingress-nginx takes an ImplementationSpecific path as the first characters of paths, or as a regular expression. */
function refusingRouteOf({ path = '', pathType }: HTTPIngressPath, target: Target): PathRoute {
  const literal = path.replace(/(.[?*{]|\.\+|[([\\+|$^]).*/, '');
  if (pathType === 'ImplementationSpecific' || literal !== path) {
    return { path: literal.toLowerCase(), isExact: false, isLoose: true, conditions: undefined, target };
  }
  const isExact = pathType === 'Exact';
  return { path: isExact ? path : prefixOf(path), isExact, conditions: undefined, target };
}

function routeOf({ path = '', pathType, backend }: HTTPIngressPath, ingress: Ingress): readonly PathRoute[] {
  const target = targetOf(backend, ingress);
  if (target === undefined) {
    return [];
  }
  const isExact = pathType === 'Exact';
  return [{ path: isExact ? path : prefixOf(path), isExact, conditions: undefined, target }];
}

/** Prefixes match whole path elements, so trailing slashes are ignored. */
export function prefixOf(path: string): string {
  return path.replace(/\/+$/, '');
}

/** Undefined for a resource backend, which is not supported. */
function targetOf({ service }: IngressBackend, ingress: Ingress): Target | undefined {
  const port = service?.port?.number ?? service?.port?.name;
  if (service === undefined || port === undefined) {
    return undefined;
  }
  const namespace = ingress.metadata?.namespace ?? '';
  const backend = { namespace, service: service.name, port, ingress: objectKey(ingress) };
  return { shares: [{ weight: 1, backend }], handling: undefined };
}

/**
 * The precedence of both APIs: exact paths, regular expressions, then prefixes; the longest first. Ties go to the match
 * with a method, then with more headers, then with more query parameters.
 */
function moreSpecificFirst(left: PathRoute, right: PathRoute): number {
  const a = left.conditions;
  const b = right.conditions;
  return (
    Number(right.isExact) - Number(left.isExact) ||
    (b?.pattern?.source.length ?? 0) - (a?.pattern?.source.length ?? 0) ||
    right.path.length - left.path.length ||
    Number(b?.method !== undefined) - Number(a?.method !== undefined) ||
    (b?.headers.length ?? 0) - (a?.headers.length ?? 0) ||
    (b?.query.length ?? 0) - (a?.query.length ?? 0)
  );
}
