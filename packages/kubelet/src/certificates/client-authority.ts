// The CA of the kubelet's clients. Upstream: cmd/kubelet/app/auth.go, BuildAuthn.
import { type Host, openBundle, parseFile } from '@wherry/daemon';
import { explaining, parseCertificates } from '@wherry/formats';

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
  const file = explaining(`failed to construct kubelet dependencies: unable to load client CA file ${path}`, () => {
    // Upstream's kubelet reads it this way first, so its error for an empty file differs from that of other servers.
    parseFile(path, parseCertificates);
    return openBundle('client-ca-bundle', path);
  });
  let bundle = file.initial;
  file.follow((next) => {
    bundle = next;
  }, host);
  return () => bundle;
}
