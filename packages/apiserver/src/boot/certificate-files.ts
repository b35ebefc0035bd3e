// The files that upstream's server reads again while it runs. The keys of service accounts are not among them, nor the
// CAs of the store and of the kubelets. Its clients follow their own credentials.
import type { Followable, followFiles, Host, PemPair } from '@wherry/daemon';
import { parseCertificates } from '@wherry/formats';
import type { Files } from './files.ts';
import type { ApiserverFlags } from './flags.ts';

/** The part of `CertificateFiles` that is used here. */
interface Certificates {
  openKeyPair(purpose: string, certPath: string, keyPath: string): Pick<Followable<PemPair>, 'follow'>;
  openBundle(purpose: string, path: string): Pick<Followable<string>, 'follow'>;
}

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
  { openBundle, openKeyPair }: Certificates,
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

/** For a platform with the deprecated `followFiles`. Its first look at the files counts as a change. */
export function followedBy(follow: typeof followFiles): Certificates {
  return {
    openKeyPair: (purpose, certPath, keyPath) => ({
      follow(onChange, host) {
        const apply = ([cert = '', key = '']: readonly string[]): void => onChange({ cert, key });
        follow({ purpose, paths: [certPath, keyPath], texts: [], apply }, host);
      },
    }),
    openBundle: (purpose, path) => ({
      follow(onChange, host) {
        const apply = ([bundle = '']: readonly string[]): void => {
          parseCertificates(bundle);
          onChange(bundle);
        };
        follow({ purpose, paths: [path], texts: [], apply }, host);
      },
    }),
  };
}
