// Upstream: k8s.io/component-base/cli/flag/ciphersuites_flag.go.

import type { SecureContextOptions, SecureVersion } from 'node:tls';
import { cipherList, suitesOfTls12 } from './suites.ts';

export const tlsPolicyFlags = {
  'tls-min-version': {
    kind: 'string',
    optional: true,
    help: 'VersionTLS12 or VersionTLS13; earlier versions are never served',
  },
  'tls-cipher-suites': {
    kind: 'list',
    keepsEmptyItems: true,
    default: [],
    help: "cipher suites to allow with TLS 1.2, by IANA's names",
  },
} as const;

/** What a server restricts its handshakes to. Spread it after `serverOptions`. */
export type TlsPolicy = Pick<SecureContextOptions, 'minVersion' | 'ciphers'>;

const minVersions = new Map<string, SecureVersion>([
  ['VersionTLS10', 'TLSv1.2'],
  ['VersionTLS11', 'TLSv1.2'],
  ['VersionTLS12', 'TLSv1.2'],
  ['VersionTLS13', 'TLSv1.3'],
]);

/** @throws Error with upstream's message for an unknown name */
export function tlsPolicyOf(flags: {
  readonly 'tls-min-version'?: string | undefined;
  readonly 'tls-cipher-suites'?: readonly string[];
}): TlsPolicy {
  const { 'tls-min-version': version, 'tls-cipher-suites': suites = [] } = flags;
  const minVersion = minVersions.get(version || 'VersionTLS12');
  if (minVersion === undefined) throw new Error(`unknown tls version "${version}"`);
  if (suites.length === 0) return { minVersion };
  const ofTls12 = suitesOfTls12(suites);
  if (ofTls12.length === 0) return { minVersion: 'TLSv1.3' };
  return { minVersion, ciphers: cipherList(ofTls12) };
}
