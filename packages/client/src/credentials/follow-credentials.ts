// The one source of credentials for every client in a daemon, with client-go's rules.
// Upstream: TLSConfigFor and NewBearerAuthWithRefreshRoundTripper in k8s.io/client-go/transport.
import { resolve } from 'node:path';
import { type Host, loadKeyPair, readText, type Scope } from '@wherry/daemon';
import { getOrInsert, withoutUndefined } from '@wherry/formats';
import type { ClientCredentials } from '../transport/undici-transport.ts';
import { ClientCertificate } from './client-certificate.ts';
import { type CredentialFields, readCredentials } from './credentials.ts';
import { TokenFile } from './token-file.ts';

export type CredentialsHost = Pick<Host, 'clock' | 'logger' | 'scope' | 'mitigations'>;

/** As with client-go's cache of transports, a daemon follows each pair once, however often it loads a kubeconfig. */
const certificates = new WeakMap<Scope, Map<string, ClientCertificate>>();

/**
 * The credentials start as what `readCredentials` gives a command. After that a token's file, and a pair that is
 * wholly in files, are read again until the scope closes.
 * @param folder that of relative paths
 * @throws Error for a file that cannot be read, an empty token, or a wrong pair that will not be read again
 */
export function followCredentials(user: CredentialFields, folder: string, host: CredentialsHost): ClientCredentials {
  const pathOf = (name: string): string => resolve(folder, name);
  const readFile = (name: string): string => readText(pathOf(name));
  const tokenPath = user.tokenFile && pathOf(user.tokenFile);
  const { cert, key, token } = readCredentials({ ...user, tokenFile: tokenPath }, readFile);
  const tokenFile = tokenPath && token ? new TokenFile(tokenPath, token, host) : undefined;
  const ofToken = tokenFile === undefined ? { token } : { tokenSource: () => tokenFile.token() };
  const certPath = user['client-certificate-data'] ? undefined : user['client-certificate'];
  const keyPath = user['client-key-data'] ? undefined : user['client-key'];
  if (certPath && keyPath) {
    const certificateSource = sharedCertificate(pathOf(certPath), pathOf(keyPath), host);
    return withoutUndefined({ ...ofToken, certificateSource });
  }
  // Upstream presents no certificate that lacks its key.
  if (!cert || !key) {
    return withoutUndefined(ofToken);
  }
  loadKeyPair(cert, key);
  return withoutUndefined({ ...ofToken, cert, key });
}

function sharedCertificate(certPath: string, keyPath: string, host: CredentialsHost): ClientCertificate {
  const ofDaemon = certificates.get(host.scope) ?? new Map<string, ClientCertificate>();
  certificates.set(host.scope, ofDaemon);
  return getOrInsert(ofDaemon, `${certPath}\0${keyPath}`, () => new ClientCertificate(certPath, keyPath, host));
}
