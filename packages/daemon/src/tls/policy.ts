// Upstream: k8s.io/component-base/cli/flag/ciphersuites_flag.go.
import type { SecureContextOptions, SecureVersion } from 'node:tls';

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
/** As in Go, these are always allowed. */
const suitesOfTls13: readonly string[] = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
];
/** OpenSSL's names of the two halves of a suite. It no longer has the ciphers with an empty name. */
const keyExchanges = new Map([
  ['TLS_RSA', ''],
  ['TLS_ECDHE_RSA', 'ECDHE-RSA-'],
  ['TLS_ECDHE_ECDSA', 'ECDHE-ECDSA-'],
]);
const ciphers = new Map([
  ['AES_128_GCM_SHA256', 'AES128-GCM-SHA256'],
  ['AES_256_GCM_SHA384', 'AES256-GCM-SHA384'],
  ['AES_128_CBC_SHA', 'AES128-SHA'],
  ['AES_256_CBC_SHA', 'AES256-SHA'],
  ['AES_128_CBC_SHA256', 'AES128-SHA256'],
  ['CHACHA20_POLY1305', 'CHACHA20-POLY1305'],
  ['CHACHA20_POLY1305_SHA256', 'CHACHA20-POLY1305'],
  ['3DES_EDE_CBC_SHA', ''],
  ['RC4_128_SHA', ''],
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
  const ofTls12 = suites.filter((suite) => !suitesOfTls13.includes(suite)).flatMap(openSslNames);
  if (ofTls12.length === 0) return { minVersion: 'TLSv1.3' };
  return { minVersion, ciphers: [...suitesOfTls13, ...ofTls12].join(':') };
}

function openSslNames(suite: string): readonly string[] {
  const [first = '', second = ''] = suite.split('_WITH_');
  const keyExchange = keyExchanges.get(first);
  const cipher = ciphers.get(second);
  if (keyExchange === undefined || cipher === undefined) {
    throw new Error(`Cipher suite ${suite} not supported or doesn't exist`);
  }
  return cipher === '' ? [] : [keyExchange + cipher];
}
