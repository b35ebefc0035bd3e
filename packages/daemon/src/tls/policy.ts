// Upstream: k8s.io/component-base/cli/flag/ciphersuites_flag.go and curves_flag.go.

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
  'tls-curve-preferences': {
    kind: 'list',
    default: [],
    help: "key exchanges to allow, by IANA's numbers, such as 29 for X25519",
  },
} as const;

/** What a server restricts its handshakes to. Spread it after `serverOptions`. */
export type TlsPolicy = Pick<SecureContextOptions, 'minVersion' | 'ciphers' | 'ecdhCurve'>;

const minVersions = new Map<string, SecureVersion>([
  ['VersionTLS10', 'TLSv1.2'],
  ['VersionTLS11', 'TLSv1.2'],
  ['VersionTLS12', 'TLSv1.2'],
  ['VersionTLS13', 'TLSv1.3'],
]);

/** OpenSSL's names of the groups that Go has. */
const curves = new Map([
  ['23', 'P-256'],
  ['24', 'P-384'],
  ['25', 'P-521'],
  ['29', 'X25519'],
  ['4587', 'SecP256r1MLKEM768'],
  ['4588', 'X25519MLKEM768'],
  ['4589', 'SecP384r1MLKEM1024'],
]);

function curveList(ids: readonly string[]): string {
  const names = ids.map((id, index) => {
    if (ids.indexOf(id) < index) {
      throw new Error(`duplicate curve preference ${id}`);
    }
    const name = curves.get(id);
    if (name === undefined) {
      throw new Error(`curve preference ${id} is not supported`);
    }
    return name;
  });
  return names.join(':');
}

/** @throws Error with upstream's message for an unknown name */
export function tlsPolicyOf(flags: {
  readonly 'tls-min-version'?: string | undefined;
  readonly 'tls-cipher-suites'?: readonly string[];
  readonly 'tls-curve-preferences'?: readonly string[];
}): TlsPolicy {
  const { 'tls-min-version': version, 'tls-cipher-suites': suites = [], 'tls-curve-preferences': ids = [] } = flags;
  const minVersion = minVersions.get(version || 'VersionTLS12');
  if (minVersion === undefined) {
    throw new Error(`unknown tls version "${version}"`);
  }
  const groups = ids.length === 0 ? {} : { ecdhCurve: curveList(ids) };
  if (suites.length === 0) {
    return { minVersion, ...groups };
  }
  const ofTls12 = suitesOfTls12(suites);
  if (ofTls12.length === 0) {
    return { minVersion: 'TLSv1.3', ...groups };
  }
  return { minVersion, ciphers: cipherList(ofTls12), ...groups };
}
