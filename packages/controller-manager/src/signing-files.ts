// Upstream: cmd/kube-controller-manager/app/certificates.go, and pkg/controller/certificates/signer/ca_provider.go.
import { certificatesOf, type Platform } from '@wherry/client';
import type { Host, PemPair } from '@wherry/daemon';
import { explaining, parseBundle } from '@wherry/formats';
import type { Flags } from './flags.ts';
import type { Options } from './runtime/options.ts';

/** Each pair is the prefix of a signer's flags and the signer's name. */
const signers = [
  ['cluster-signing-kube-apiserver-client', 'kubernetes.io/kube-apiserver-client'],
  ['cluster-signing-kubelet-client', 'kubernetes.io/kube-apiserver-client-kubelet'],
  ['cluster-signing-kubelet-serving', 'kubernetes.io/kubelet-serving'],
  ['cluster-signing-legacy-unknown', 'kubernetes.io/legacy-unknown'],
] as const;

/**
 * Reads the CAs of the signers, and follows their files.
 * @throws Error for flags that contradict each other, or a file that cannot be used
 */
export function readSigningFiles(values: Flags, host: Host, platform: Platform): Options['clusterSigning'] {
  const pairs = new Map<string, PemPair>();
  const follow = (prefix: 'cluster-signing' | (typeof signers)[number][0], names: readonly string[]): void => {
    const certPath = values[`${prefix}-cert-file`] ?? '';
    const keyPath = values[`${prefix}-key-file`] ?? '';
    if (prefix !== 'cluster-signing' && (certPath === '') !== (keyPath === '')) {
      throw new Error(`"${prefix}": cannot specify ${certPath === '' ? 'key without cert' : 'cert without key'}`);
    }
    if (certPath === '' || keyPath === '') {
      return;
    }
    if (names.some((name) => pairs.has(name))) {
      throw new Error(
        'cannot specify --cluster-signing-{cert,key}-file and other --cluster-signing-*-file flags at the same time',
      );
    }
    const use = (pair: PemPair): void => {
      const count = parseBundle(pair.cert).length;
      // `wherry up` passes the bundle itself, which has two CAs during a rotation.
      if (count > 1 && values['strict-flags']) {
        throw new Error(`expected 1 certificate, found ${count}`);
      }
      for (const name of names) {
        pairs.set(name, pair);
      }
    };
    explaining(`error reading CA cert file "${certPath}"`, () => {
      const pair = certificatesOf(platform).openKeyPair('csr-controller', certPath, keyPath);
      use(pair.initial);
      pair.follow(use, host);
    });
  };
  follow(
    'cluster-signing',
    signers.map(([, name]) => name),
  );
  for (const [prefix, name] of signers) {
    follow(prefix, [name]);
  }
  return pairs.size === 0 ? undefined : pairs;
}
