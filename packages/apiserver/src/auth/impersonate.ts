import { forbidden, internalError } from '@wherry/api';
import type { ApiRequest } from '../request/exchange.ts';
import { type AuthorizationAttributes, type Authorizer, forbiddenText, resourceQuestion } from './authorizer.ts';
import { anonymous, groups, parseServiceAccountUser, serviceAccountGroups, type UserInfo } from './user.ts';

const EXTRA_PREFIX = 'impersonate-extra-';
const GROUP = 'authentication.k8s.io';

/** The user that a request acts as: the one its Impersonate-* headers name, if the caller may. */
export function impersonated(request: ApiRequest, caller: UserInfo, authorizer: Authorizer): UserInfo {
  const name = request.header('impersonate-user') ?? '';
  const wantedGroups = request.headers('impersonate-group');
  const uid = request.header('impersonate-uid') ?? '';
  const extra = extraOf(request);
  if (name === '') {
    if (wantedGroups.length > 0 || uid !== '' || Object.keys(extra).length > 0) {
      // 500, as upstream.
      const wanted = references(wantedGroups, extra, uid);
      throw internalError(
        `Internal Server Error: ${JSON.stringify(request.path)}: requested [${wanted}] without impersonating a user`,
      );
    }
    return caller;
  }
  const check = (about: Partial<AuthorizationAttributes>): void => {
    const attributes = resourceQuestion(caller, 'impersonate', about);
    const decision = authorizer.authorize(attributes);
    if (decision.kind !== 'allow') {
      throw forbidden(attributes, attributes.name, forbiddenText(attributes, decision.reason));
    }
  };
  const account = parseServiceAccountUser(name);
  check(account === undefined ? { resource: 'users', name } : { resource: 'serviceaccounts', ...account });
  for (const group of wantedGroups) {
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
  const named =
    wantedGroups.length === 0 && account !== undefined ? serviceAccountGroups(account.namespace) : wantedGroups;
  return { name, uid, groups: withState(name, named), extra };
}

function extraOf(request: ApiRequest): Readonly<Record<string, readonly string[]>> {
  const names = [...request.headerNames()].filter((header) => header.startsWith(EXTRA_PREFIX));
  return Object.fromEntries(names.map((name) => [unescaped(name.slice(EXTRA_PREFIX.length)), request.headers(name)]));
}

/** Keys that are not properly escaped count as they are. */
function unescaped(key: string): string {
  try {
    return decodeURIComponent(key);
  } catch {
    return key;
  }
}

/** Whoever asks for one of the two groups himself is given neither; nobody is never authenticated. */
function withState(name: string, named: readonly string[]): readonly string[] {
  const states = name === anonymous.name ? [groups.unauthenticated] : [groups.authenticated, groups.unauthenticated];
  return named.some((group) => states.some((state) => state === group)) ? named : [...named, states[0] ?? ''];
}

/** As Go prints upstream's list of ObjectReferences: kind, namespace, name, uid, apiVersion, resourceVersion, fieldPath. */
function references(
  wantedGroups: readonly string[],
  extra: Readonly<Record<string, readonly string[]>>,
  uid: string,
): string {
  const version = `${GROUP}/v1`;
  const texts = wantedGroups.map((group) => `{Group  ${group}    }`);
  for (const [key, values] of Object.entries(extra)) {
    texts.push(...values.map((value) => `{UserExtra  ${value}  ${version}  ${key}}`));
  }
  return [...texts, ...(uid === '' ? [] : [`{UID  ${uid}  ${version}  }`])].join(' ');
}
