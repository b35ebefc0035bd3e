// Impersonation. A caller may take another identity with the verb `impersonate`, or only for some requests with the
// verbs of a constrained mode (KEP-5284).
// Upstream: k8s.io/apiserver/pkg/endpoints/filters/impersonation.

import { badRequest, dns1123SubdomainProblems, forbidden, quote, type StatusError } from '@wherry/api';
import { extraOf, headerTexts } from '@wherry/client';
import type { ApiRequest } from '../request/exchange.ts';
import { type AuthorizationAttributes, type Authorizer, forbiddenText, forResource } from './authorizer.ts';
import type { AttemptTimer, ImpersonationMetrics } from './impersonation-metrics.ts';
import { anonymous, groups, parseServiceAccountUser, serviceAccountGroups, type UserInfo } from './user.ts';

const EXTRA_PREFIX = 'impersonate-extra-';
const GROUP = 'authentication.k8s.io';
const NODE_PREFIX = 'system:node:';
const CALLERS_MAX = 10_000;

/** The mode `legacy` is the one without constraints. */
type Mode = 'associated-node' | 'arbitrary-node' | 'serviceaccount' | 'user-info' | 'legacy';

export class Impersonation {
  /** Each caller's last mode, by name. That mode is tried first, so its refusal is the one that the caller is told. */
  readonly #lastModes = new Map<string, Mode>();
  readonly #metrics: ImpersonationMetrics;

  constructor(metrics: ImpersonationMetrics) {
    this.#metrics = metrics;
  }

  /**
   * The user named by the Impersonate-* headers, or the caller if there are none.
   * @param attributesOfRequest the request as its caller makes it
   * @throws StatusError BadRequest, Forbidden
   */
  userOf(
    request: ApiRequest,
    caller: UserInfo,
    authorizer: Authorizer,
    attributesOfRequest: () => AuthorizationAttributes,
  ): UserInfo {
    const wanted = wantedUser(request);
    if (wanted === undefined) {
      return caller;
    }
    const { startImpersonation, startAuthorization } = this.#metrics;
    const endAttempt = startImpersonation();
    const last = this.#lastModes.get(caller.name);
    const modes = modesFor(wanted, caller).toSorted((one, other) => Number(other === last) - Number(one === last));
    let firstRefusal: StatusError | undefined;
    for (const mode of modes) {
      const refusal = refusalIn(mode, wanted, attributesOfRequest(), authorizer, startAuthorization);
      if (refusal === undefined) {
        if (this.#lastModes.size >= CALLERS_MAX) {
          this.#lastModes.clear();
        }
        this.#lastModes.set(caller.name, mode);
        endAttempt(mode, true);
        return { ...wanted, groups: withAuthenticationGroup(wanted.name, groupsOf(wanted, mode)) };
      }
      firstRefusal ??= refusal;
    }
    endAttempt('', false);
    throw firstRefusal;
  }
}

function wantedUser(request: ApiRequest): UserInfo | undefined {
  if (!hasHeader(request, 'impersonate-')) {
    return undefined;
  }
  const [name = ''] = headerTexts(request, 'impersonate-user');
  const [uid = ''] = headerTexts(request, 'impersonate-uid');
  const wanted = {
    name,
    uid,
    groups: headerTexts(request, 'impersonate-group'),
    extra: extraOf(request, [EXTRA_PREFIX]),
  };
  if (name !== '') {
    return wanted;
  }
  if (hasOnlyName(wanted)) {
    return undefined;
  }
  throw badRequest(`requested ${goUser(wanted.groups, wanted.extra, uid)} without impersonating a user name`);
}

function hasOnlyName({ uid, groups: userGroups, extra }: UserInfo): boolean {
  return uid === '' && userGroups.length === 0 && Object.keys(extra).length === 0;
}

function nodeOf({ name }: UserInfo): string | undefined {
  const node = name.slice(NODE_PREFIX.length);
  return name.startsWith(NODE_PREFIX) && dns1123SubdomainProblems(node).length === 0 ? node : undefined;
}

function modesFor(wanted: UserInfo, caller: UserInfo): readonly Mode[] {
  const node = nodeOf(wanted);
  const isAccount = parseServiceAccountUser(wanted.name) !== undefined;
  if (node === undefined && !isAccount) {
    return ['user-info', 'legacy'];
  }
  if (!hasOnlyName(wanted)) {
    return ['legacy'];
  }
  if (isAccount) {
    return ['serviceaccount', 'legacy'];
  }
  const ownNodes = caller.extra['authentication.kubernetes.io/node-name'] ?? [];
  const isOwn = parseServiceAccountUser(caller.name) !== undefined && ownNodes.length === 1 && ownNodes[0] === node;
  return [...(isOwn ? (['associated-node'] as const) : []), 'arbitrary-node', 'legacy'];
}

function groupsOf(wanted: UserInfo, mode: Mode): readonly string[] {
  if (mode === 'associated-node' || mode === 'arbitrary-node') {
    return [groups.nodes];
  }
  const account = parseServiceAccountUser(wanted.name);
  return wanted.groups.length === 0 && account !== undefined ? serviceAccountGroups(account.namespace) : wanted.groups;
}

function refusalIn(
  mode: Mode,
  wanted: UserInfo,
  request: AuthorizationAttributes,
  authorizer: Authorizer,
  startAuthorization: AttemptTimer,
): StatusError | undefined {
  const isConstrained = mode !== 'legacy';
  const verb = isConstrained ? `impersonate:${mode}` : 'impersonate';
  const checks = [
    ...(isConstrained ? [{ ...request, verb: `impersonate-on:${mode}:${request.verb}` }] : []),
    ...targetsOf(wanted, mode).map((target) => forResource(request.user, verb, target)),
  ];
  for (const check of checks) {
    const ruledOut = isConstrained && check.verb === verb ? neverAllowed(check) : undefined;
    if (ruledOut !== undefined) {
      return forbidden(check, check.name, forbiddenText(check, ruledOut));
    }
    const endCheck = startAuthorization();
    const decision = authorizer.authorize(check);
    endCheck(mode, decision.kind === 'allow');
    if (decision.kind !== 'allow') {
      return forbidden(check, check.name, forbiddenText(check, decision.reason));
    }
  }
  return undefined;
}

/** Each part of the identity, as the resource on which the caller needs the mode's verb. */
function targetsOf(wanted: UserInfo, mode: Mode): readonly Partial<AuthorizationAttributes>[] {
  const group = mode === 'legacy' ? '' : GROUP;
  const account = parseServiceAccountUser(wanted.name);
  const node = mode === 'associated-node' ? '*' : mode === 'arbitrary-node' ? nodeOf(wanted) : undefined;
  const user = node === undefined ? { resource: 'users', name: wanted.name } : { resource: 'nodes', name: node };
  return [
    { group, ...(account === undefined ? user : { resource: 'serviceaccounts', ...account }) },
    ...(wanted.uid === '' ? [] : [{ group: GROUP, resource: 'uids', name: wanted.uid }]),
    ...wanted.groups.map((name) => ({ group, resource: 'groups', name })),
    ...Object.entries(wanted.extra).flatMap(([subresource, values]) =>
      values.map((name) => ({ group: GROUP, resource: 'userextras', subresource, name })),
    ),
  ];
}

/** What no constrained mode permits. */
function neverAllowed({ resource, subresource, name }: AuthorizationAttributes): string | undefined {
  if (resource === 'groups' && (name === '' || name === groups.masters)) {
    return `impersonating the ${name || 'empty string'} group is not allowed`;
  }
  if (resource !== 'userextras') {
    return undefined;
  }
  if (!/^[^/A-Z]+\/[^A-Z]+$/.test(subresource)) {
    return 'impersonating an invalid key in extra is not allowed';
  }
  return name === '' ? 'impersonating the empty string value in extra is not allowed' : undefined;
}

function hasHeader(request: ApiRequest, prefix: string): boolean {
  for (const name of request.headerNames()) {
    if (name.startsWith(prefix)) {
      return true;
    }
  }
  return false;
}

/** Adds system:authenticated (system:unauthenticated for the anonymous user) unless the groups already state it. */
function withAuthenticationGroup(name: string, userGroups: readonly string[]): readonly string[] {
  const states = name === anonymous.name ? [groups.unauthenticated] : [groups.authenticated, groups.unauthenticated];
  return userGroups.some((group) => states.some((state) => state === group))
    ? userGroups
    : [...userGroups, states[0] ?? ''];
}

/** A user without a name, as Go's `%#v` prints it. */
function goUser(userGroups: readonly string[], extra: UserInfo['extra'], uid: string): string {
  const literal = (items: readonly string[]): string => (items.length === 0 ? '(nil)' : `{${items.join(', ')}}`);
  const list = (values: readonly string[]): string => `[]string${literal(values.map(quote))}`;
  const entries = Object.entries(extra).map(([key, values]) => `${quote(key)}:${list(values)}`);
  const fields = `UID:${quote(uid)}, Groups:${list(userGroups)}, Extra:map[string][]string${literal(entries.sort())}`;
  return `&user.DefaultInfo{Name:"", ${fields}}`;
}
