// Who this server is to which webhook: the users of a kubeconfig, whose names are those of hosts.

export interface Credentials {
  /** PEM, with `key`. */
  readonly certificate?: string;
  readonly key?: string;
  /** The header of that name. */
  readonly authorization?: string;
}

/** By `host:port`, `host` (port 443), `*.domain` with or without a port, or `*`. */
export type CredentialBook = ReadonlyMap<string, Credentials>;

/** The closest name counts. */
export function credentialsFor(book: CredentialBook, host: string, port: number): Credentials | undefined {
  if (book.size === 0) return undefined;
  const steps = host.split('.');
  const names = [host, ...steps.slice(1).map((_, index) => `*.${steps.slice(index + 1).join('.')}`)];
  const candidates = [...names.map((name) => `${name}:${port}`), ...(port === 443 ? names : []), '*'];
  const found = candidates.find((name) => book.has(name));
  return found === undefined ? undefined : book.get(found);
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

/** @param readText of files that the kubeconfig names. @throws Error when they cannot be read */
export async function readCredentials(
  kubeconfig: unknown,
  readText: (path: string) => Promise<string>,
): Promise<CredentialBook> {
  const { users = [] } = (kubeconfig ?? {}) as {
    readonly users?: readonly { readonly name: string; readonly user?: KubeconfigUser }[];
  };
  const pemOf = async (data: string | undefined, path: string | undefined): Promise<string | undefined> =>
    data === undefined ? path && (await readText(path)) : Buffer.from(data, 'base64').toString('utf8');
  const book = new Map<string, Credentials>();
  for (const { name, user = {} } of users) {
    const certificate = await pemOf(user['client-certificate-data'], user['client-certificate']);
    const key = await pemOf(user['client-key-data'], user['client-key']);
    const token = user.token ?? (user.tokenFile && (await readText(user.tokenFile)).trim());
    const { username, password = '' } = user;
    const basic = username && `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
    const authorization = token ? `Bearer ${token}` : basic;
    book.set(name, { ...(certificate && key && { certificate, key }), ...(authorization && { authorization }) });
  }
  return book;
}
