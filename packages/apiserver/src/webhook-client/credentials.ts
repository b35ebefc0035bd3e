// The credentials for webhooks: the users of a kubeconfig, each named after the host that it applies to.
// Upstream: k8s.io/apiserver/pkg/util/webhook/authentication.go.

export interface Credentials {
  /** PEM, with `key`. */
  readonly certificate?: string;
  readonly key?: string;
  /** The Authorization header. */
  readonly authorization?: string;
}

/** By `host:port`, `host` (port 443), `*.domain` with or without a port, or `*`. */
export type CredentialsByHost = ReadonlyMap<string, Credentials>;

/** The most specific name wins. */
export function credentialsFor(byHost: CredentialsByHost, host: string, port: number): Credentials | undefined {
  if (byHost.size === 0) return undefined;
  const labels = host.split('.');
  const names = [host, ...labels.slice(1).map((_, index) => `*.${labels.slice(index + 1).join('.')}`)];
  const candidates = [...names.map((name) => `${name}:${port}`), ...(port === 443 ? names : []), '*'];
  const found = candidates.find((name) => byHost.has(name));
  return found === undefined ? undefined : byHost.get(found);
}

interface KubeconfigUser {
  readonly 'client-certificate'?: string;
  readonly 'client-certificate-data'?: string;
  readonly 'client-key'?: string;
  readonly 'client-key-data'?: string;
  readonly token?: string;
  readonly tokenFile?: string;
  readonly username?: string;
  readonly password?: string;
}

/**
 * @param readText reads the files that the kubeconfig names.
 * @throws Error when one cannot be read
 */
export async function readCredentials(
  kubeconfig: unknown,
  readText: (path: string) => Promise<string>,
): Promise<CredentialsByHost> {
  const { users = [] } = (kubeconfig ?? {}) as {
    readonly users?: readonly { readonly name: string; readonly user?: KubeconfigUser }[];
  };
  const pemOf = async (data: string | undefined, path: string | undefined): Promise<string | undefined> =>
    data === undefined ? path && (await readText(path)) : Buffer.from(data, 'base64').toString('utf8');
  const byHost = new Map<string, Credentials>();
  for (const { name, user = {} } of users) {
    const certificate = await pemOf(user['client-certificate-data'], user['client-certificate']);
    const key = await pemOf(user['client-key-data'], user['client-key']);
    const token = user.token ?? (user.tokenFile && (await readText(user.tokenFile)).trim());
    const { username, password = '' } = user;
    const basic = username && `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
    const authorization = token ? `Bearer ${token}` : basic;
    byHost.set(name, { ...(certificate && key && { certificate, key }), ...(authorization && { authorization }) });
  }
  return byHost;
}
