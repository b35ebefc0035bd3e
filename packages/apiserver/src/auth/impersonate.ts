// Upstream: k8s.io/apiserver/pkg/endpoints/filters, WithImpersonation.

import { badRequest, forbidden, quote } from '@wherry/api';
import { extraOf, headerTexts } from '@wherry/client';
import type { ApiRequest } from '../request/exchange.ts';
import { type AuthorizationAttributes, type Authorizer, forbiddenText, forResource } from './authorizer.ts';
import { anonymous, groups, parseServiceAccountUser, serviceAccountGroups, type UserInfo } from './user.ts';

const EXTRA_PREFIX = 'impersonate-extra-';
const GROUP = 'authentication.k8s.io';

/**
 * The user named by the Impersonate-* headers, or the caller if there are none.
 * @throws StatusError BadRequest, Forbidden
 */
export function impersonated(request: ApiRequest, caller: UserInfo, authorizer: Authorizer): UserInfo {
  if (!hasHeader(request, 'impersonate-')) return caller;
  const [name = ''] = headerTexts(request, 'impersonate-user');
  const requestedGroups = headerTexts(request, 'impersonate-group');
  const [uid = ''] = headerTexts(request, 'impersonate-uid');
  const extra = extraOf(request, [EXTRA_PREFIX]);
  if (name === '') {
    if (requestedGroups.length > 0 || uid !== '' || Object.keys(extra).length > 0) {
      throw badRequest(`requested ${goUser(requestedGroups, extra, uid)} without impersonating a user name`);
    }
    return caller;
  }
  const check = (target: Partial<AuthorizationAttributes>): void => {
    const attributes = forResource(caller, 'impersonate', target);
    const decision = authorizer.authorize(attributes);
    if (decision.kind !== 'allow') {
      throw forbidden(attributes, attributes.name, forbiddenText(attributes, decision.reason));
    }
  };
  const account = parseServiceAccountUser(name);
  check(account === undefined ? { resource: 'users', name } : { resource: 'serviceaccounts', ...account });
  for (const group of requestedGroups) {
    check({ resource: 'groups', name: group });
  }
  for (const [key, values] of Object.entries(extra)) {
    for (const value of values) {
      check({ group: GROUP, resource: 'userextras', subresource: key, name: value });
    }
  }
  if (uid !== '') {
    check({ group: GROUP, resource: 'uids', name: uid });
  }
  const userGroups =
    requestedGroups.length === 0 && account !== undefined ? serviceAccountGroups(account.namespace) : requestedGroups;
  return { name, uid, groups: withAuthenticationGroup(name, userGroups), extra };
}

function hasHeader(request: ApiRequest, prefix: string): boolean {
  for (const name of request.headerNames()) if (name.startsWith(prefix)) return true;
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
