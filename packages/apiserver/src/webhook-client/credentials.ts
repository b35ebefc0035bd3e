// The credentials for webhooks: the users of a kubeconfig, each named after the host that it applies to.
// Upstream: k8s.io/apiserver/pkg/util/webhook/authentication.go.
import {
  type ClientCredentials,
  type CredentialFields,
  decodeKubeconfig,
  type KubeconfigUser,
  type Source,
  tokenOf,
  type Warn,
} from '@wherry/client';
import { explaining, messageOf } from '@wherry/formats';

/** The credentials for one call of a webhook. */
export interface Credentials {
  /** Tells the user from those of other kubeconfigs too. */
  readonly id: string;
  readonly tls: ClientCredentials;
  /** The Authorization header. */
  readonly authorization: string | undefined;
}

/** A key is `host:port`, `host` (port 443), `*.domain` with or without a port, or `*`. An error fails the call. */
export type CredentialsByHost = ReadonlyMap<string, () => Credentials>;

/**
 * The most specific name wins.
 * @throws Error if its credentials could not be read
 */
export function credentialsFor(byHost: CredentialsByHost, host: string, port: number): Credentials | undefined {
  if (byHost.size === 0) {
    return undefined;
  }
  const labels = host.split('.');
  const names = [host, ...labels.slice(1).map((_, index) => `*.${labels.slice(index + 1).join('.')}`)];
  const candidates = [...names.map((name) => `${name}:${port}`), ...(port === 443 ? names : []), '*'];
  const found = candidates.find((name) => byHost.has(name));
  return found === undefined ? undefined : byHost.get(found)?.();
}

/** Gives the credentials of one of the kubeconfig's users. It throws while their files cannot be used. */
export type OpenCredentials = (user: CredentialFields) => ClientCredentials;

/** @throws Error for a file that is no kubeconfig */
export function readUsers(path: string, source: Source, open: OpenCredentials, warn: Warn): CredentialsByHost {
  const { users = [], contexts = [], 'current-context': current } = decodeKubeconfig(source, warn);
  const byHost = new Map<string, () => Credentials>();
  for (const { name = '', user = {} } of users) {
    let opened: ClientCredentials | undefined;
    const credentials = (): Credentials => {
      opened ??= explaining(`Cannot use the credentials of "${name}"`, () => open(supported(user)));
      return { id: `${path} ${name}`, tls: opened, authorization: authorizationOf(user, opened) };
    };
    byHost.set(name, credentials);
    try {
      credentials();
    } catch (error) {
      warn(messageOf(error));
    }
  }
  const currentUser = current && contexts.find(({ name }) => name === current)?.context?.user;
  const fallback = currentUser ? byHost.get(currentUser) : undefined;
  if (fallback !== undefined && !byHost.has('*')) {
    byHost.set('*', fallback);
  }
  return byHost;
}

function supported(user: KubeconfigUser): KubeconfigUser {
  for (const field of ['exec', 'auth-provider', 'as'] as const) {
    if (user[field]) {
      throw new Error(`the field "${field}" is not supported`);
    }
  }
  return user;
}

function authorizationOf({ username, password = '' }: KubeconfigUser, opened: ClientCredentials): string | undefined {
  const token = tokenOf(opened);
  if (token) {
    return `Bearer ${token}`;
  }
  return username ? `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}` : undefined;
}
