// The files that upstream's server reads again while it runs. The keys of service accounts are not among them, nor the
// CAs of the store and of the kubelets. Its clients follow their own credentials.
import type { CertificateFiles, Host } from '@wherry/daemon';
import type { Files } from './files.ts';
import type { ApiserverFlags } from './flags.ts';

interface Changes {
  serving(certificate: string, key: string): void;
  /** A CA of `Files` has been replaced. */
  authority(): void;
}

/**
 * Checks the certificates, and keeps those of `files` equal to what their files hold.
 * @returns a function that starts to follow them
 * @throws Error for one that is invalid already
 */
export function openCertificates(
  flags: ApiserverFlags,
  files: Files,
  { openBundle, openKeyPair }: CertificateFiles,
): (changes: Changes, host: Host) => void {
  const { proxy, frontProxy } = files;
  const { 'proxy-client-cert-file': proxyCert = '', 'proxy-client-key-file': proxyKey = '' } = flags;
  const serving = openKeyPair('serving-cert', flags['tls-cert-file'], flags['tls-private-key-file']);
  const ofProxy = proxy && openKeyPair('aggregator-proxy-cert', proxyCert, proxyKey);
  const clients = flags['client-ca-file'] === '' ? undefined : openBundle('client-ca-bundle', flags['client-ca-file']);
  const proxies = frontProxy && openBundle('request-header', flags['requestheader-client-ca-file'] ?? '');
  return (changes, host) => {
    serving.follow(({ cert, key }) => changes.serving(cert, key), host);
    clients?.follow((bundle) => {
      files.clientAuthority = bundle;
      changes.authority();
    }, host);
    if (proxy !== undefined) {
      ofProxy?.follow(({ cert, key }) => {
        proxy.certificate = cert;
        proxy.key = key;
      }, host);
    }
    if (frontProxy !== undefined) {
      proxies?.follow((bundle) => {
        frontProxy.authority = bundle;
        changes.authority();
      }, host);
    }
  };
}
