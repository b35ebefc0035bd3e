import { objectKey, PATTERN_SIZE_MAX, patternSize, type Service } from '@wherry/api';
import { RE2JS, RE2JSException } from 're2js';
import type { Conditions, PathRoute, Wanted } from '../../routing/routing-table.ts';
import { prefixOf } from '../../routing/routing-table.ts';
import type { Share } from '../../routing/target.ts';
import { no, type Wish, yes } from './conditions.ts';
import { checkFilters, handlingOf, Unsupported } from './filters.ts';
import { mayRefer } from './references.ts';
import {
  type BackendReference,
  GATEWAY_GROUP,
  type HttpRoute,
  type ReferenceGrant,
  type RouteMatch,
  type RouteRule,
  type ValueMatch,
} from './types.ts';

export interface RuleFacts {
  readonly grants: readonly ReferenceGrant[];
  /** By `namespace/name`. */
  readonly serviceOf: (key: string) => Service | undefined;
}

export interface RulesPlan {
  /** In the order of the rules. */
  readonly routes: readonly PathRoute[];
  /** Why rules are left out. */
  readonly dropped: readonly string[];
  readonly resolvedRefs: Wish;
}

/** An HTTPRoute's rules as this controller's own. Rules it cannot serve as they are meant are left out, and told. */
export function planRules(route: HttpRoute, facts: RuleFacts): RulesPlan {
  const routes: PathRoute[] = [];
  const dropped: string[] = [];
  const unresolved: Wish[] = [];
  for (const [index, stated] of (route.spec.rules ?? [{}]).entries()) {
    try {
      const extension = stated.filters?.find(({ type }) => type === 'ExtensionRef');
      // Its requests may not go on without the filter, nor to another rule: they get an error.
      const rule = extension === undefined ? stated : { ...stated, filters: [], backendRefs: [] };
      if (extension !== undefined) unresolved.push(no('ResolvedRefs', 'InvalidKind', 'no ExtensionRef is supported'));
      checkRule(rule);
      const shares = (rule.backendRefs ?? []).map((reference): Share => {
        const flaw = flawOf(route, reference, facts);
        if (flaw !== undefined) unresolved.push(flaw);
        return { weight: reference.weight ?? 1, backend: flaw === undefined ? backendOf(route, reference) : undefined };
      });
      const matches = rule.matches === undefined || rule.matches.length === 0 ? [{}] : rule.matches;
      routes.push(...matches.map((match) => routeOf(match, rule, shares)));
    } catch (error) {
      if (!(error instanceof Unsupported)) throw error;
      dropped.push(`Rule ${index}: ${error.message} is not supported`);
    }
  }
  return { routes, dropped, resolvedRefs: unresolved[0] ?? yes('ResolvedRefs') };
}

function checkRule(rule: RouteRule): void {
  checkFilters(rule);
  if (rule.retry !== undefined) throw new Unsupported('retry');
  if (rule.sessionPersistence !== undefined) throw new Unsupported('sessionPersistence');
}

function routeOf(match: RouteMatch, rule: RouteRule, all: readonly Share[]): PathRoute {
  const { type = 'PathPrefix', value = '/' } = match.path ?? {};
  if (!['Exact', 'PathPrefix', 'RegularExpression'].includes(type)) throw new Unsupported(`path match ${type}`);
  const pattern = type === 'RegularExpression' ? patternOf(value) : undefined;
  // One that gets nothing must not be the only one.
  const shares = all.filter(({ weight }) => weight > 0);
  return {
    path: type === 'Exact' ? value : pattern === undefined ? prefixOf(value) : '',
    isExact: type === 'Exact',
    conditions: conditionsOf(match, pattern),
    target: { shares, handling: handlingOf(rule, match) },
  };
}

function conditionsOf(
  { method, headers = [], queryParams = [] }: RouteMatch,
  pattern: Conditions['pattern'],
): Conditions | undefined {
  if (method === undefined && pattern === undefined && headers.length + queryParams.length === 0) return undefined;
  const named = headers.map((one) => ({ ...one, name: one.name.toLowerCase() }));
  return { pattern, method, headers: wantedOf(named), query: wantedOf(queryParams) };
}

/** Of several for one name the first counts. */
function wantedOf(matches: readonly ValueMatch[]): readonly (readonly [string, Wanted])[] {
  const wanted = new Map<string, Wanted>();
  for (const { type = 'Exact', name, value } of matches) {
    if (type !== 'Exact' && type !== 'RegularExpression') throw new Unsupported(`match ${type}`);
    if (!wanted.has(name)) wanted.set(name, type === 'Exact' ? value : patternOf(value));
  }
  return [...wanted];
}

/** Each is compiled once, not with every plan; beyond so many instructions all are forgotten. */
const HELD_SIZE_MAX = 2_000_000;
let heldSize = 0;
const patterns = new Map<string, Exclude<Wanted, string>>();

/** Patterns of RE2, that fit whole values: no request can make them slow, which JavaScript's own cannot promise. */
function patternOf(source: string): Exclude<Wanted, string> {
  const known = patterns.get(source);
  if (known !== undefined) return known;
  if (patternSize(source) > PATTERN_SIZE_MAX) throw new Unsupported(`regular expression "${source}" (too large)`);
  try {
    const compiled = RE2JS.compile(source);
    const pattern = { source, test: (text: string) => compiled.matches(text) };
    if (heldSize > HELD_SIZE_MAX) {
      patterns.clear();
      heldSize = 0;
    }
    heldSize += 50 + compiled.programSize();
    patterns.set(source, pattern);
    return pattern;
  } catch (error) {
    if (error instanceof RE2JSException) throw new Unsupported(`regular expression "${source}" (${error.message})`);
    throw error;
  }
}

const keyOf = (route: HttpRoute, { namespace, name }: BackendReference): string =>
  `${namespace ?? route.metadata?.namespace}/${name}`;

function backendOf(route: HttpRoute, reference: BackendReference): Share['backend'] {
  const namespace = reference.namespace ?? route.metadata?.namespace ?? '';
  return {
    namespace,
    service: reference.name,
    port: reference.port ?? 0,
    ingress: `HTTPRoute/${objectKey(route)}`,
  };
}

const UNSPOKEN = new Set(['kubernetes.io/h2c', 'kubernetes.io/wss']);

/** Why requests cannot go where the reference says. */
function flawOf(route: HttpRoute, reference: BackendReference, { grants, serviceOf }: RuleFacts): Wish | undefined {
  const { group = '', kind = 'Service', name, port } = reference;
  const flaw = (reason: string, message: string) => no('ResolvedRefs', reason, message);
  if (group !== '' || kind !== 'Service') return flaw('InvalidKind', `${kind} is not supported, only Service`);
  const key = keyOf(route, reference);
  const own = route.metadata?.namespace ?? '';
  const from = { group: GATEWAY_GROUP, kind: 'HTTPRoute', namespace: own };
  if (!mayRefer(grants, from, { group, kind, namespace: reference.namespace ?? own, name })) {
    return flaw('RefNotPermitted', `no ReferenceGrant lets HTTPRoute ${objectKey(route)} use Service ${key}`);
  }
  const service = serviceOf(key);
  if (service === undefined) return flaw('BackendNotFound', `Service ${key} does not exist`);
  if (service.spec?.type === 'ExternalName') return flaw('InvalidKind', `Service ${key} is an ExternalName`);
  const served = service.spec?.ports?.find((one) => one.port === port);
  if (served === undefined) return flaw('BackendNotFound', `Service ${key} has no port ${port}`);
  if (!UNSPOKEN.has(served.appProtocol ?? '')) return undefined;
  return flaw('UnsupportedProtocol', `${served.appProtocol} of Service ${key} is not supported`);
}
