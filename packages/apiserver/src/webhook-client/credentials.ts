// The credentials for webhooks: the users of a kubeconfig, each named after the host that it applies to.
// Upstream: k8s.io/apiserver/pkg/util/webhook/authentication.go.
import { decodeKubeconfig, type KubeconfigUser, type Source, type Warn } from '@wherry/client';
import { messageOf } from '@wherry/formats';

export interface Credentials {
  /** PEM, with `key`. */
  readonly certificate?: string;
  readonly key?: string;
  /** The Authorization header. */
  readonly authorization?: string;
}

/** By `host:port`, `host` (port 443), `*.domain` with or without a port, or `*`. An error fails each call to its hosts. */
export type CredentialsByHost = ReadonlyMap<string, Credentials | Error>;

/**
 * The most specific name wins.
 * @throws Error if its credentials could not be read
 */
export function credentialsFor(byHost: CredentialsByHost, host: string, port: number): Credentials | undefined {
  if (byHost.size === 0) return undefined;
  const labels = host.split('.');
  const names = [host, ...labels.slice(1).map((_, index) => `*.${labels.slice(index + 1).join('.')}`)];
  const candidates = [...names.map((name) => `${name}:${port}`), ...(port === 443 ? names : []), '*'];
  const found = candidates.find((name) => byHost.has(name));
  const credentials = found === undefined ? undefined : byHost.get(found);
  if (credentials instanceof Error) throw credentials;
  return credentials;
}

type ReadText = (path: string) => Promise<string>;

/**
 * @param readText reads the files that the kubeconfig names.
 * @throws Error for a file that is no kubeconfig
 */
export async function readCredentials(source: Source, readText: ReadText, warn: Warn): Promise<CredentialsByHost> {
  const { users = [], contexts = [], 'current-context': current } = decodeKubeconfig(source, warn);
  const byHost = new Map<string, Credentials | Error>();
  for (const { name = '', user = {} } of users) {
    try {
      byHost.set(name, await credentialsOf(user, readText));
    } catch (cause) {
      const error = new Error(`Cannot use the credentials of "${name}": ${messageOf(cause)}`, { cause });
      warn(error.message);
      byHost.set(name, error);
    }
  }
  const currentUser = current && contexts.find(({ name }) => name === current)?.context?.user;
  const fallback = currentUser ? byHost.get(currentUser) : undefined;
  if (fallback !== undefined && !byHost.has('*')) byHost.set('*', fallback);
  return byHost;
}

async function credentialsOf(user: KubeconfigUser, readText: ReadText): Promise<Credentials> {
  for (const field of ['exec', 'auth-provider', 'as'] as const) {
    if (user[field]) throw new Error(`the field "${field}" is not supported`);
  }
  const pemOf = async (data: string | undefined, path: string | undefined): Promise<string | undefined> =>
    data ? Buffer.from(data, 'base64').toString('utf8') : path && (await readText(path));
  const certificate = await pemOf(user['client-certificate-data'], user['client-certificate']);
  const key = certificate && (await pemOf(user['client-key-data'], user['client-key']));
  const token = user.tokenFile ? (await readText(user.tokenFile)).trim() : user.token;
  const { username, password = '' } = user;
  const basic = username && `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
  const authorization = token ? `Bearer ${token}` : basic;
  return { ...(certificate && key && { certificate, key }), ...(authorization && { authorization }) };
}
