import { dirname, resolve } from 'node:path';
import { type Logger, readBytes, readText } from '@wherry/daemon';
import { explaining, parseBundle } from '@wherry/formats';
import { followAuthority } from '../credentials/authority-file.ts';
import { readCredentials } from '../credentials/credentials.ts';
import { type CredentialsHost, followCredentials } from '../credentials/follow-credentials.ts';
import type { ClientCredentials, ServerConnection } from '../transport/undici-transport.ts';
import { fileWarnings } from '../yaml/typed-file.ts';
import { connectionOf, selectContext } from './kubeconfig.ts';
import { decodeKubeconfig, type KubeconfigUser } from './kubeconfig-file.ts';

/**
 * The connection of a kubeconfig file's current context, with the credentials that it has now.
 * @param logger gets a warning for each key that is unknown or repeated
 * @throws Error that names the file and the field
 */
export function readConnection(kubeconfig: string, logger?: Pick<Logger, 'warn'>): ServerConnection {
  return load(kubeconfig, logger, (user) => readCredentials(user, (path) => readBeside(kubeconfig, path))).connection;
}

/**
 * The same for a daemon. As in client-go, the kubeconfig is read once, and the files that it names are followed.
 * @throws as `readConnection`
 */
export function followConnection(kubeconfig: string, host: CredentialsHost): ServerConnection {
  const folder = dirname(kubeconfig);
  const { connection, caFile } = load(kubeconfig, host.logger, (user) => followCredentials(user, folder, host));
  if (!caFile) {
    return connection;
  }
  return { ...connection, caSource: followAuthority(resolve(folder, caFile), connection.ca ?? '', host) };
}

function readBeside(kubeconfig: string, path: string): string {
  return readText(resolve(dirname(kubeconfig), path));
}

function load(
  kubeconfig: string,
  logger: Pick<Logger, 'warn'> | undefined,
  credentialsOf: (user: KubeconfigUser) => ClientCredentials,
): { readonly connection: ServerConnection; readonly caFile: string | undefined } {
  return explaining(`error loading config file "${kubeconfig}"`, () => {
    const source = readBytes(kubeconfig);
    const { cluster, user } = selectContext(decodeKubeconfig(source, fileWarnings(logger, kubeconfig)));
    const connection = connectionOf(cluster, credentialsOf(user), (path) => readBeside(kubeconfig, path));
    const headers = headersOf(user, connection);
    const { ca } = connection;
    // Otherwise the first connection would report this, without the file's name. An empty file means the machine's CAs.
    if (ca) {
      explaining(cluster['certificate-authority'] || 'certificate-authority-data', () => parseBundle(ca));
    }
    checkPlugins(user);
    const caFile = cluster['certificate-authority'];
    return { connection: Object.keys(headers).length === 0 ? connection : { ...connection, headers }, caFile };
  });
}

/** Without the plugin's credentials the client would be anonymous. Upstream too prefers the others to `exec`. */
function checkPlugins(user: KubeconfigUser): void {
  const hasOthers = user.token || user.tokenFile || user['client-certificate'] || user['client-certificate-data'];
  if (user['auth-provider'] !== undefined) {
    throw new Error('the field "auth-provider" is not supported');
  }
  if (user.exec !== undefined && !hasOthers) {
    throw new Error('the field "exec" is not supported');
  }
}

function headersOf(user: KubeconfigUser, { server }: ServerConnection): Record<string, string | string[]> {
  const headers: Record<string, string | string[]> = {};
  // As in client-go, a password is sent only over TLS.
  if (user.username && server.startsWith('https:')) {
    headers['authorization'] = `Basic ${Buffer.from(`${user.username}:${user.password ?? ''}`).toString('base64')}`;
  }
  if (user.as) {
    headers['impersonate-user'] = user.as;
  }
  if (user['as-uid']) {
    headers['impersonate-uid'] = user['as-uid'];
  }
  if (user['as-groups']?.length) {
    headers['impersonate-group'] = [...user['as-groups']];
  }
  for (const [key, values] of Object.entries(user['as-user-extra'] ?? {})) {
    headers[`impersonate-extra-${encodeURIComponent(key)}`] = [...values];
  }
  return headers;
}
