// Upstream: k8s.io/client-go/transport, cert_rotation.go and token_source.go.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { loadKubeconfig, type ServerConnection } from '@wherry/client';
import { followFiles, type Host } from '@wherry/daemon';
import { pick } from '@wherry/formats';

/**
 * Follows the files of the certificate, the key and the token that a kubeconfig names. As upstream, a change of the
 * kubeconfig itself, or of its CA, takes a restart.
 * @param onChange throws for credentials that cannot be used
 */
export function followNamedCredentials(
  kubeconfig: string,
  host: Pick<Host, 'clock' | 'logger' | 'scope'>,
  onChange: (credentials: Pick<ServerConnection, 'cert' | 'key' | 'token'>) => void,
): void {
  const source = readFileSync(kubeconfig);
  const named = new Map<string, string>();
  const pathOf = (name: string): string => resolve(dirname(kubeconfig), name);
  loadKubeconfig(source, (name) => {
    const text = readFileSync(pathOf(name), 'utf8');
    named.set(pathOf(name), text);
    return text;
  });
  if (named.size === 0) return;
  const paths = [...named.keys()];
  const apply = (texts: readonly string[]): void => {
    const { connection } = loadKubeconfig(source, (name) => texts[paths.indexOf(pathOf(name))] ?? '');
    onChange(pick(connection, 'cert', 'key', 'token'));
  };
  followFiles({ purpose: 'client-credentials', paths, texts: [...named.values()], apply }, host);
}
