// The cipher suites of Go 1.25, in its order of preference, which no setting changes.
// Upstream: Go's crypto/tls, cipher_suites.go and defaults.go.

/** These cipher suites are always allowed. IANA and OpenSSL have the same names for them. */
export const suitesOfTls13: readonly string[] = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
];

/** IANA's and OpenSSL's name. */
type Suite = readonly [string, string];

const defaults: readonly Suite[] = [
  ['TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256', 'ECDHE-ECDSA-AES128-GCM-SHA256'],
  ['TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256', 'ECDHE-RSA-AES128-GCM-SHA256'],
  ['TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384', 'ECDHE-ECDSA-AES256-GCM-SHA384'],
  ['TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384', 'ECDHE-RSA-AES256-GCM-SHA384'],
  ['TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256', 'ECDHE-ECDSA-CHACHA20-POLY1305'],
  ['TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256', 'ECDHE-RSA-CHACHA20-POLY1305'],
  ['TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA', 'ECDHE-ECDSA-AES128-SHA'],
  ['TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA', 'ECDHE-RSA-AES128-SHA'],
  ['TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA', 'ECDHE-ECDSA-AES256-SHA'],
  ['TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA', 'ECDHE-RSA-AES256-SHA'],
];

/** Go uses these only if they are named. OpenSSL no longer has those with an empty name. */
const others: readonly Suite[] = [
  ['TLS_RSA_WITH_AES_128_GCM_SHA256', 'AES128-GCM-SHA256'],
  ['TLS_RSA_WITH_AES_256_GCM_SHA384', 'AES256-GCM-SHA384'],
  ['TLS_RSA_WITH_AES_128_CBC_SHA', 'AES128-SHA'],
  ['TLS_RSA_WITH_AES_256_CBC_SHA', 'AES256-SHA'],
  ['TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA', ''],
  ['TLS_RSA_WITH_3DES_EDE_CBC_SHA', ''],
  ['TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256', 'ECDHE-ECDSA-AES128-SHA256'],
  ['TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256', 'ECDHE-RSA-AES128-SHA256'],
  ['TLS_RSA_WITH_AES_128_CBC_SHA256', 'AES128-SHA256'],
  ['TLS_ECDHE_ECDSA_WITH_RC4_128_SHA', ''],
  ['TLS_ECDHE_RSA_WITH_RC4_128_SHA', ''],
  ['TLS_RSA_WITH_RC4_128_SHA', ''],
];

/** Go allows RSA keys of 1024 bits, which OpenSSL's default security level refuses. */
const SECURITY_LEVEL = '@SECLEVEL=1';

/** Node's `ciphers` for these suites of TLS 1.2, by OpenSSL's names. */
export function cipherList(ofTls12: readonly string[] = defaults.map(([, name]) => name)): string {
  return [...suitesOfTls13, ...ofTls12, SECURITY_LEVEL].join(':');
}

/**
 * OpenSSL's names for those of the named suites that it has for TLS 1.2, in Go's order.
 * @throws Error with upstream's message for an unknown name
 */
export function suitesOfTls12(named: readonly string[]): readonly string[] {
  const known = [...defaults, ...others];
  // Kubernetes also takes Go's former names for ChaCha20.
  const wanted = named.map((name) => name.replace(/(_WITH_CHACHA20_POLY1305)$/, '$1_SHA256'));
  const unknown = wanted.findIndex((name) => !suitesOfTls13.includes(name) && !known.some(([each]) => each === name));
  if (unknown !== -1) {
    throw new Error(`Cipher suite ${named[unknown]} not supported or doesn't exist`);
  }
  return known.filter(([name, ofOpenSsl]) => wanted.includes(name) && ofOpenSsl !== '').map(([, name]) => name);
}
