import { objectKey, PATTERN_SIZE_MAX, patternSize, type Service } from '@wherry/api';
import { RE2JS, RE2JSException } from 're2js';
import { type Conditions, type PathRoute, prefixOf, type ValueMatcher } from '../../routing/routing-table.ts';
import type { Share } from '../../routing/target.ts';
import { type DesiredCondition, no, yes } from './conditions.ts';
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
  /** Looks up a Service by `namespace/name`. */
  readonly serviceOf: (key: string) => Service | undefined;
}

export interface RulesPlan {
  /** The routes are in the order of the rules. */
  readonly routes: readonly PathRoute[];
  /** The reason for each rule that was dropped. */
  readonly dropped: readonly string[];
  readonly resolvedRefs: DesiredCondition;
}

/** Translates an HTTPRoute's rules. Rules with unsupported features are dropped and reported. */
export function planRules(route: HttpRoute, facts: RuleFacts): RulesPlan {
  const routes: PathRoute[] = [];
  const dropped: string[] = [];
  const unresolved: DesiredCondition[] = [];
  for (const [index, stated] of (route.spec.rules ?? [{}]).entries()) {
    try {
      const extension = stated.filters?.find(({ type }) => type === 'ExtensionRef');
      // Requests must neither skip an unknown filter nor fall through to another rule, so they get an error.
      const rule = extension === undefined ? stated : { ...stated, filters: [], backendRefs: [] };
      if (extension !== undefined) {
        unresolved.push(no('ResolvedRefs', 'InvalidKind', 'no ExtensionRef is supported'));
      }
      checkRule(rule);
      const shares = (rule.backendRefs ?? []).map((reference): Share => {
        const { namespace = route.metadata?.namespace ?? '', name: service, port = 0, weight = 1 } = reference;
        const invalid = checkBackendRef(route, { ...reference, namespace }, facts);
        if (invalid !== undefined) {
          unresolved.push(invalid);
        }
        const backend = { namespace, service, port, ingress: `HTTPRoute/${objectKey(route)}` };
        return { weight, backend: invalid === undefined ? backend : undefined };
      });
      const matches = rule.matches === undefined || rule.matches.length === 0 ? [{}] : rule.matches;
      routes.push(...matches.map((match) => routeOf(match, rule, shares)));
    } catch (error) {
      if (!(error instanceof Unsupported)) {
        throw error;
      }
      dropped.push(`Rule ${index}: ${error.message} is not supported`);
    }
  }
  return { routes, dropped, resolvedRefs: unresolved[0] ?? yes('ResolvedRefs') };
}

function checkRule(rule: RouteRule): void {
  checkFilters(rule);
  if (rule.retry !== undefined) {
    throw new Unsupported('retry');
  }
  if (rule.sessionPersistence !== undefined) {
    throw new Unsupported('sessionPersistence');
  }
}

function routeOf(match: RouteMatch, rule: RouteRule, all: readonly Share[]): PathRoute {
  const { type = 'PathPrefix', value = '/' } = match.path ?? {};
  if (!['Exact', 'PathPrefix', 'RegularExpression'].includes(type)) {
    throw new Unsupported(`path match ${type}`);
  }
  const pattern = type === 'RegularExpression' ? patternOf(value) : undefined;
  // A backend with weight 0 gets no requests, even when it is the only one.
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
  if (method === undefined && pattern === undefined && headers.length + queryParams.length === 0) {
    return undefined;
  }
  const named = headers.map((entry) => ({ ...entry, name: entry.name.toLowerCase() }));
  return { pattern, method, headers: valueMatchers(named), query: valueMatchers(queryParams) };
}

/** If several matches have the same name, the first counts. */
function valueMatchers(matches: readonly ValueMatch[]): readonly (readonly [string, ValueMatcher])[] {
  const matchers = new Map<string, ValueMatcher>();
  for (const { type = 'Exact', name, value } of matches) {
    if (type !== 'Exact' && type !== 'RegularExpression') {
      throw new Unsupported(`match ${type}`);
    }
    if (!matchers.has(name)) {
      matchers.set(name, type === 'Exact' ? value : patternOf(value));
    }
  }
  return [...matchers];
}

/** Compiled patterns are cached across plans. The cache is cleared when it exceeds this many instructions. */
const CACHE_SIZE_MAX = 2_000_000;
let cacheSize = 0;
const patterns = new Map<string, Exclude<ValueMatcher, string>>();

/** Compiles an RE2 pattern that must match the whole value. RE2 runs in linear time, unlike JavaScript's RegExp. */
function patternOf(source: string): Exclude<ValueMatcher, string> {
  const known = patterns.get(source);
  if (known !== undefined) {
    return known;
  }
  if (patternSize(source) > PATTERN_SIZE_MAX) {
    throw new Unsupported(`regular expression "${source}" (too large)`);
  }
  try {
    const compiled = RE2JS.compile(source);
    const pattern = { source, test: (text: string) => compiled.matches(text) };
    if (cacheSize > CACHE_SIZE_MAX) {
      patterns.clear();
      cacheSize = 0;
    }
    cacheSize += 50 + compiled.programSize();
    patterns.set(source, pattern);
    return pattern;
  } catch (error) {
    if (error instanceof RE2JSException) {
      throw new Unsupported(`regular expression "${source}" (${error.message})`);
    }
    throw error;
  }
}

const UNSUPPORTED_APP_PROTOCOLS = new Set(['kubernetes.io/h2c', 'kubernetes.io/wss']);

/** The ResolvedRefs condition of a backendRef that is invalid. */
function checkBackendRef(
  route: HttpRoute,
  { group = '', kind = 'Service', namespace, name, port }: BackendReference & { readonly namespace: string },
  { grants, serviceOf }: RuleFacts,
): DesiredCondition | undefined {
  const invalid = (reason: string, message: string) => no('ResolvedRefs', reason, message);
  if (group !== '' || kind !== 'Service') {
    return invalid('InvalidKind', `${kind} is not supported, only Service`);
  }
  const key = `${namespace}/${name}`;
  const from = { group: GATEWAY_GROUP, kind: 'HTTPRoute', namespace: route.metadata?.namespace ?? '' };
  if (!mayRefer(grants, from, { group, kind, namespace, name })) {
    return invalid('RefNotPermitted', `no ReferenceGrant lets HTTPRoute ${objectKey(route)} use Service ${key}`);
  }
  const service = serviceOf(key);
  if (service === undefined) {
    return invalid('BackendNotFound', `Service ${key} does not exist`);
  }
  if (service.spec?.type === 'ExternalName') {
    return invalid('InvalidKind', `Service ${key} is an ExternalName`);
  }
  const served = service.spec?.ports?.find((entry) => entry.port === port);
  if (served === undefined) {
    return invalid('BackendNotFound', `Service ${key} has no port ${port}`);
  }
  if (!UNSUPPORTED_APP_PROTOCOLS.has(served.appProtocol ?? '')) {
    return undefined;
  }
  return invalid('UnsupportedProtocol', `${served.appProtocol} of Service ${key} is not supported`);
}
