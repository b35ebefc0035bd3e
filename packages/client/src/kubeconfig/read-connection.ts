import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Logger } from '@wherry/daemon';
import { messageOf, parseBundle } from '@wherry/formats';
import type { ServerConnection } from '../transport/undici-transport.ts';
import { fileWarnings } from '../yaml/typed-file.ts';
import { connectionOf, selectContext } from './kubeconfig.ts';
import { decodeKubeconfig, type KubeconfigUser } from './kubeconfig-file.ts';

/**
 * The connection of a kubeconfig file's current context.
 * @param logger gets a warning for each key that is unknown or repeated
 * @throws the error of reading the file; or an Error that names the file and the field
 */
export function readConnection(kubeconfig: string, logger?: Pick<Logger, 'warn'>): ServerConnection {
  const source = readFileSync(kubeconfig);
  const readBeside = (path: string): string => readFileSync(resolve(dirname(kubeconfig), path), 'utf8');
  try {
    const file = decodeKubeconfig(source, fileWarnings(logger, kubeconfig));
    const selected = selectContext(file);
    const connection = connectionOf(selected, readBeside);
    const headers = headersOf(selected.user, connection);
    // Otherwise the first connection would report this, without the file's name.
    if (connection.ca !== undefined) parseBundle(connection.ca);
    checkPlugins(selected.user, connection);
    return Object.keys(headers).length === 0 ? connection : { ...connection, headers };
  } catch (cause) {
    throw new Error(`error loading config file "${kubeconfig}": ${messageOf(cause)}`, { cause });
  }
}

/** Without the plugin's credentials the client would be anonymous. Upstream too prefers the others to `exec`. */
function checkPlugins(user: KubeconfigUser, { cert, token }: ServerConnection): void {
  if (user['auth-provider'] !== undefined) throw new Error('the field "auth-provider" is not supported');
  if (user.exec !== undefined && !cert && !token) throw new Error('the field "exec" is not supported');
}

function headersOf(user: KubeconfigUser, { server }: ServerConnection): Record<string, string | string[]> {
  const headers: Record<string, string | string[]> = {};
  // As in client-go, a password is sent only over TLS.
  if (user.username && server.startsWith('https:')) {
    headers['authorization'] = `Basic ${Buffer.from(`${user.username}:${user.password ?? ''}`).toString('base64')}`;
  }
  if (user.as) headers['impersonate-user'] = user.as;
  if (user['as-uid']) headers['impersonate-uid'] = user['as-uid'];
  if (user['as-groups']?.length) headers['impersonate-group'] = [...user['as-groups']];
  for (const [key, values] of Object.entries(user['as-user-extra'] ?? {})) {
    headers[`impersonate-extra-${encodeURIComponent(key)}`] = [...values];
  }
  return headers;
}
