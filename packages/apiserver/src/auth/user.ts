import { dns1123Label, dns1123Subdomain } from '@wherry/kinds';

/** An authenticated user. */
export interface UserInfo {
  readonly name: string;
  readonly uid: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Record<string, readonly string[]>>;
}

export const groups = {
  authenticated: 'system:authenticated',
  unauthenticated: 'system:unauthenticated',
  masters: 'system:masters',
  nodes: 'system:nodes',
  serviceAccounts: 'system:serviceaccounts',
} as const;

/** The user of a request that has not passed authentication. No rule that names users or groups matches it. */
export const nobody: UserInfo = { name: '', uid: '', groups: [], extra: {} };

export const anonymous: UserInfo = {
  name: 'system:anonymous',
  uid: '',
  groups: [groups.unauthenticated],
  extra: {},
};

const SERVICE_ACCOUNT_PREFIX = 'system:serviceaccount:';
const NODE_PREFIX = 'system:node:';

export function serviceAccountUser(namespace: string, name: string): string {
  return `${SERVICE_ACCOUNT_PREFIX}${namespace}:${name}`;
}

export function serviceAccountGroups(namespace: string): readonly string[] {
  return [groups.serviceAccounts, `${groups.serviceAccounts}:${namespace}`];
}

export function parseServiceAccountUser(name: string): { namespace: string; name: string } | undefined {
  if (!name.startsWith(SERVICE_ACCOUNT_PREFIX)) {
    return undefined;
  }
  const [namespace, account, ...rest] = name.slice(SERVICE_ACCOUNT_PREFIX.length).split(':');
  const hasTwoParts = namespace !== undefined && account !== undefined && rest.length === 0;
  // A name with an invalid namespace or account belongs to an ordinary user.
  return hasTwoParts && dns1123Label(namespace).length + dns1123Subdomain(account).length === 0
    ? { namespace, name: account }
    : undefined;
}

/** The node name of a kubelet's user; undefined for other users. */
export function nodeOf(user: UserInfo): string | undefined {
  return user.name.startsWith(NODE_PREFIX) && user.groups.includes(groups.nodes)
    ? user.name.slice(NODE_PREFIX.length)
    : undefined;
}

/** The user as an authentication.k8s.io/v1 UserInfo. */
export function apiUserInfo({ name, uid, groups: memberOf, extra }: UserInfo): object {
  return {
    username: name,
    ...(uid !== '' && { uid }),
    groups: memberOf,
    ...(Object.keys(extra).length > 0 && { extra }),
  };
}
