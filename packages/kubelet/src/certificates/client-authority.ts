// The CA of the kubelet's clients. Upstream: cmd/kubelet/app/auth.go, BuildAuthn.
import { type Host, openBundle } from '@wherry/daemon';
import { explaining } from '@wherry/formats';

/**
 * Reads --client-ca-file, and follows it until the scope closes.
 * @param path empty if no client certificate is trusted
 * @returns a function that gives the current bundle, as PEM
 * @throws Error if the file has no certificate
 */
export function followClientCa(path: string, host: Pick<Host, 'clock' | 'logger' | 'scope'>): () => string {
  if (path === '') {
    return () => '';
  }
  const file = explaining('failed to run Kubelet', () => openBundle('client-ca-bundle', path));
  let bundle = file.initial;
  file.follow((next) => {
    bundle = next;
  }, host);
  return () => bundle;
}
